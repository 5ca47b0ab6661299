package org.hito.modelling.release;

import java.util.Arrays;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.apache.commons.codec.digest.DigestUtils;
import org.hito.platform.problem.TooLarge;
import org.hito.workflow.engine.ShippedModels;
import tools.jackson.databind.json.JsonMapper;

/** Static helpers that hash and compare the files of a model release, given as a map from file name to content. */
public final class ReleaseFiles {

    public static final int MAX_FILES = 500;
    public static final int MAX_FILE_BYTES = 1 << 20;
    public static final int MAX_TOTAL_BYTES = 10 << 20;

    private ReleaseFiles() {}

    /** A JSON object without white space that maps each name to the SHA-256 of its file. */
    public static String manifest(SortedMap<String, byte[]> files) {
        SortedMap<String, String> hashes = new TreeMap<>();
        files.forEach((name, content) -> hashes.put(name, DigestUtils.sha256Hex(content)));
        return JsonMapper.shared().writeValueAsString(hashes);
    }

    public static String hash(SortedMap<String, byte[]> files) {
        return DigestUtils.sha256Hex(manifest(files));
    }

    /** The names of the files that were added, changed or removed. */
    public static SortedSet<String> differing(Map<String, byte[]> before, Map<String, byte[]> after) {
        SortedSet<String> names = new TreeSet<>(before.keySet());
        names.addAll(after.keySet());
        names.removeIf(name -> Arrays.equals(before.get(name), after.get(name)));
        return names;
    }

    /**
     * Drops copies of shipped files, so that upgrades keep updating them. A copy that was an own file before stays one,
     * because a folder may contain it on purpose.
     */
    static SortedMap<String, byte[]> withoutShipped(Map<String, byte[]> files, Map<String, byte[]> ownBefore) {
        SortedMap<String, byte[]> shipped = ShippedModels.files();
        SortedMap<String, byte[]> own = new TreeMap<>(files);
        own.entrySet()
                .removeIf(it -> Arrays.equals(it.getValue(), shipped.get(it.getKey()))
                        && !Arrays.equals(it.getValue(), ownBefore.get(it.getKey())));
        return own;
    }

    static void requireWithinLimits(Map<String, byte[]> files) {
        if (files.size() > MAX_FILES) {
            throw new TooLarge("problem.model-release-too-many", MAX_FILES);
        }
        files.forEach((name, content) -> {
            if (content.length > MAX_FILE_BYTES) {
                throw new TooLarge("problem.model-release-file-too-large", name, TooLarge.megabytes(MAX_FILE_BYTES));
            }
        });
        if (files.values().stream().mapToLong(it -> it.length).sum() > MAX_TOTAL_BYTES) {
            throw new TooLarge("problem.model-release-too-large", TooLarge.megabytes(MAX_TOTAL_BYTES));
        }
    }
}
