package org.hito.audit;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Finds the earliest checkpoints (signed snapshots of the audit log's hashes) that cover given audit entries. Taking
 * the earliest ones means that the result never changes later. It uses binary search over the full checkpoints, and
 * reads the incremental ones between two of them in sequence, each only once.
 */
final class CoveringCheckpoints {

    /** With more streams than this, they are not searched individually. */
    private static final int FEW = 20;

    private final CheckpointFiles files;
    private final Map<String, Long> wanted;

    /** Oldest first. */
    private final List<Path> all;

    private final String key;
    private final Map<Integer, Coverage> read = new HashMap<>();

    /** @param wanted number of the last entry by stream */
    CoveringCheckpoints(CheckpointFiles files, Map<String, Long> wanted) {
        this.files = files;
        this.wanted = wanted;
        this.all = new ArrayList<>(files.newestFirst());
        Collections.reverse(all);
        this.key = files.publicKey();
    }

    /**
     * @param whole the number of the last full checkpoint
     * @param saw the wanted streams that it covers far enough
     * @param broken the streams that it marks as broken and does not list
     */
    private record Coverage(long whole, String key, Set<String> saw, Set<String> broken) {}

    /** In ascending order. For many streams, or if one is never listed, returns the last full checkpoint and those after it. */
    List<Long> numbers() {
        Set<Integer> places = wanted.size() > FEW ? null : first();
        if (places != null) {
            return places.stream()
                    .map(it -> CheckpointFiles.number(all.get(it)))
                    .toList();
        }
        return all.subList(lastFull(all.size() - 1), all.size()).stream()
                .map(CheckpointFiles::number)
                .toList();
    }

    /** One checkpoint may cover several of the streams. Returns null if a stream is listed in none. */
    private @Nullable Set<Integer> first() {
        int ours = firstFrom(0, it -> found(it).key.equals(key));
        Set<Integer> places = new TreeSet<>();
        Set<String> open = new HashSet<>(wanted.keySet());
        do {
            int enough = firstFrom(ours, it -> listsAll(lastFull(it), open));
            int last = lastToAppear(open, enough > ours ? lastFull(enough - 1) : ours, enough);
            if (last < 0) {
                return null;
            }
            places.add(last);
            open.removeAll(found(last).saw);
        } while (!open.isEmpty());
        return places;
    }

    private boolean listsAll(int whole, Set<String> streams) {
        Coverage coverage = found(whole);
        return streams.stream().allMatch(it -> coverage.saw.contains(it) || coverage.broken.contains(it));
    }

    /** The index of the checkpoint by which all streams have been listed, or -1. */
    private int lastToAppear(Set<String> streams, int from, int end) {
        Set<String> missing = new HashSet<>(streams);
        for (int i = from; i <= end && i < all.size(); i++) {
            missing.removeAll(found(i).saw);
            if (missing.isEmpty()) {
                return i;
            }
        }
        return -1;
    }

    /**
     * Binary search for the first index at which the predicate holds; it must also hold for all later ones. Returns the
     * list's size if there is none.
     */
    private int firstFrom(int start, IntPredicate holds) {
        int after = start;
        int enough = all.size();
        while (after < enough) {
            int middle = (after + enough) / 2;
            if (holds.test(middle)) {
                enough = middle;
            } else {
                after = middle + 1;
            }
        }
        return enough;
    }

    /** The index of the last full checkpoint at or before this one. */
    private int lastFull(int place) {
        long number = found(place).whole;
        int whole = place;
        while (whole > 0 && CheckpointFiles.number(all.get(whole)) > number) {
            whole--;
        }
        return whole;
    }

    private Coverage found(int place) {
        Coverage known = read.get(place);
        if (known == null) {
            SignedCheckpoint signed = files.read(all.get(place));
            known = signed == null ? changed(place) : found(signed);
            read.put(place, known);
        }
        return known;
    }

    private Coverage found(SignedCheckpoint signed) {
        Set<String> saw = wanted.entrySet().stream()
                .filter(it -> signed.last(it.getKey()) >= Math.max(1, it.getValue()))
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
        return new Coverage(signed.lastFullNumber(), signed.publicKey(), saw, AuditLogAlarm.broken(signed.alarms()));
    }

    /** A tampered checkpoint covers nothing, and takes its other values from its predecessor. */
    private Coverage changed(int place) {
        return place == 0
                ? new Coverage(0, "", Set.of(), Set.of())
                : new Coverage(found(place - 1).whole, found(place - 1).key, Set.of(), Set.of());
    }
}
