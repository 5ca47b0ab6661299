package org.hito.audit;

import java.nio.file.Path;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The head (last entry) of every audit stream at the latest signed checkpoint, computed by merging the last full checkpoint
 * with the incremental ones after it.
 *
 * @param last the latest checkpoint, without its heads
 * @param heads the heads of all streams except those that it marks as broken
 * @param listed the number of heads in the incremental checkpoints, plus one for each checkpoint
 * @param count the number of checkpoints, including the full one
 */
record LastCheckpoints(SignedCheckpoint last, Map<String, StreamHead> heads, int listed, int count) {

    /** @param later oldest first, each following the one before */
    static LastCheckpoints of(@Nullable LastCheckpoints before, Collection<SignedCheckpoint> later) {
        if (before != null && later.isEmpty()) {
            return before;
        }
        Map<String, StreamHead> heads = new TreeMap<>(before == null ? Map.of() : before.heads);
        SignedCheckpoint last = null;
        int listed = before == null ? 0 : before.listed;
        int count = before == null ? 0 : before.count;
        for (SignedCheckpoint it : later) {
            Map<String, StreamHead> moved = it.heads();
            if (it.listsAll()) {
                heads.clear();
                listed = 0;
                count = 0;
            } else {
                listed += moved.size() + 1;
            }
            heads.putAll(moved);
            heads.keySet().removeAll(AuditLogAlarm.broken(it.alarms()));
            count++;
            last = it;
        }
        return new LastCheckpoints(
                Objects.requireNonNull(last).withoutHeads(), Collections.unmodifiableMap(heads), listed, count);
    }

    /**
     * Whether this checkpoint is the last one and none of the others is missing.
     *
     * @param files from this one on, newest first
     */
    boolean endsWith(SignedCheckpoint found, List<Path> files) {
        return found.hash().equals(last.hash())
                && files.size() >= count
                && CheckpointFiles.number(files.get(count - 1)) == last.lastFullNumber();
    }

    /** The streams whose head has changed, or that are being signed again. */
    Map<String, StreamHead> moved(Map<String, StreamHead> now) {
        Map<String, StreamHead> moved = new TreeMap<>(now);
        moved.entrySet().removeIf(it -> it.getValue().equals(heads.get(it.getKey())));
        return moved;
    }

    /**
     * Whether the next checkpoint should be a full one. That is when the incremental ones have listed as many heads as a
     * full one, which keeps the total size small.
     */
    boolean listAllNext(int moved, int streams) {
        return listed + moved + 1 >= streams;
    }

    boolean reach(Map<String, Long> wanted) {
        return wanted.entrySet().stream()
                .allMatch(
                        it -> heads.getOrDefault(it.getKey(), StreamHead.START).seq() >= it.getValue());
    }
}
