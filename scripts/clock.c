/* Gives a process another time of day, for demonstrations and tests: load it with LD_PRELOAD.
 *
 * CLOCK_AHEAD_LINK names a symbolic link whose target is a number: so many seconds the clock is ahead, or behind if it is negative.
 * A link is replaced in one step, so all processes that share it jump together. Without it the clock is the machine's.
 *
 * Nothing is allocated here: libfaketime does, and it and the node's allocator wait for each other for ever as the process starts. */
#define _GNU_SOURCE
#include <stdlib.h>
#include <sys/syscall.h>
#include <time.h>
#include <unistd.h>

int clock_gettime(clockid_t clock, struct timespec *now) {
    int failed = syscall(SYS_clock_gettime, clock, now);
    if (failed || clock != CLOCK_REALTIME) return failed;
    const char *link = getenv("CLOCK_AHEAD_LINK");
    char ahead[24] = {0};
    if (link && readlink(link, ahead, sizeof ahead - 1) > 0) now->tv_sec += atoll(ahead);
    return 0;
}
