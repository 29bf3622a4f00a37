/* Replaces the system's random numbers with a sequence that a seed fixes, for seeded runs: load it with LD_PRELOAD.
 * That covers keys, nonces, the order of hash maps and Tokio's choice among ready branches, with no switch in the product.
 *
 * ENTROPY_SEED is the seed. ENTROPY_COUNTER names a file that grows by one byte for each process that wants random numbers,
 * so that the commands of a run, which start one after another, make different keys.
 * Each thread has its own sequence, so that the order in which threads ask does not matter. Only the main thread's is unique. */
#define _GNU_SOURCE
#include <fcntl.h>
#include <pthread.h>
#include <stdint.h>
#include <stdlib.h>
#include <unistd.h>

static uint64_t origin;

/* SplitMix64 */
static uint64_t next(uint64_t *state) {
    uint64_t word = *state += 0x9e3779b97f4a7c15;
    word = (word ^ word >> 30) * 0xbf58476d1ce4e5b9;
    word = (word ^ word >> 27) * 0x94d049bb133111eb;
    return word ^ word >> 31;
}

static void begin(void) {
    const char *seed = getenv("ENTROPY_SEED"), *counter = getenv("ENTROPY_COUNTER");
    int file = seed && counter ? open(counter, O_WRONLY | O_APPEND | O_CREAT, 0600) : -1;
    if (file < 0 || write(file, "", 1) != 1) abort();
    uint64_t state = strtoull(seed, NULL, 10);
    state = next(&state) + lseek(file, 0, SEEK_CUR);
    origin = next(&state);
    close(file);
}

ssize_t getrandom(void *buffer, size_t length, unsigned flags) {
    static pthread_once_t once = PTHREAD_ONCE_INIT;
    static __thread uint64_t state;
    (void)flags;
    pthread_once(&once, begin);
    if (!state) state = gettid() == getpid() ? origin : ~origin;
    for (size_t place = 0; place < length; place++) ((uint8_t *)buffer)[place] = next(&state);
    return length;
}
