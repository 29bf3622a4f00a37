package org.syndic.conformance;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.apache.seata.core.exception.TransactionException;
import org.apache.seata.core.model.BranchStatus;
import org.apache.seata.core.model.BranchType;
import org.apache.seata.core.model.GlobalStatus;
import org.apache.seata.core.model.TransactionManager;
import org.apache.seata.rm.DefaultResourceManager;
import org.apache.seata.rm.tcc.TCCResourceManager;
import org.apache.seata.tm.TransactionManagerHolder;

/**
 * Stands in for Seata's server, in this process. It numbers transactions and branches, and hands each decision to
 * Seata's own resource manager, which it extends. Only the remote call that registers a branch is replaced.
 */
final class LocalCoordinator extends TCCResourceManager implements TransactionManager {
    private final List<Branch> branches = new ArrayList<>();
    private final Map<String, GlobalStatus> statuses = new HashMap<>();
    private Consumer<Branch> onNextBranch = branch -> { };

    /** What Seata's server stores about a branch. */
    record Branch(String xid, long id, String resource, String data) { }

    static LocalCoordinator install() {
        LocalCoordinator coordinator = new LocalCoordinator();
        // Loads Seata's own managers first, which would otherwise replace this one.
        DefaultResourceManager.get();
        DefaultResourceManager.mockResourceManager(BranchType.TCC, coordinator);
        TransactionManagerHolder.set(coordinator);
        return coordinator;
    }

    /** Runs an action once, between the registration of the next branch and its try. */
    void beforeNextTry(Consumer<Branch> action) {
        onNextBranch = action;
    }

    Branch lastBranch() {
        return branches.getLast();
    }

    BranchStatus decide(Branch branch, boolean isCommit) {
        try {
            return isCommit
                    ? branchCommit(BranchType.TCC, branch.xid(), branch.id(), branch.resource(), branch.data())
                    : branchRollback(BranchType.TCC, branch.xid(), branch.id(), branch.resource(), branch.data());
        } catch (TransactionException e) {
            throw new IllegalStateException(e);
        }
    }

    @Override
    public Long branchRegister(
            BranchType type, String resource, String clientId, String xid, String data, String lockKeys) {
        Branch branch = new Branch(xid, Long.MAX_VALUE - branches.size(), resource, data);
        branches.add(branch);
        Consumer<Branch> action = onNextBranch;
        onNextBranch = next -> { };
        action.accept(branch);
        return branch.id();
    }

    @Override
    public String begin(String applicationId, String group, String name, int timeout) {
        String xid = "local:" + UUID.randomUUID();
        statuses.put(xid, GlobalStatus.Begin);
        return xid;
    }

    @Override
    public GlobalStatus commit(String xid) {
        boolean isDone = decideAll(xid, true).allMatch(BranchStatus.PhaseTwo_Committed::equals);
        return globalReport(xid, isDone ? GlobalStatus.Committed : GlobalStatus.CommitRetrying);
    }

    @Override
    public GlobalStatus rollback(String xid) {
        boolean isDone = decideAll(xid, false).allMatch(BranchStatus.PhaseTwo_Rollbacked::equals);
        return globalReport(xid, isDone ? GlobalStatus.Rollbacked : GlobalStatus.RollbackRetrying);
    }

    @Override
    public GlobalStatus getStatus(String xid) {
        return statuses.get(xid);
    }

    @Override
    public GlobalStatus globalReport(String xid, GlobalStatus status) {
        statuses.put(xid, status);
        return status;
    }

    private Stream<BranchStatus> decideAll(String xid, boolean isCommit) {
        return branches.stream().filter(branch -> branch.xid().equals(xid)).map(branch -> decide(branch, isCommit));
    }
}
