package org.hito.modelling.release;

import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.hito.workflow.validation.ModelFault;
import org.hito.workflow.validation.RegionTranslations;
import org.hito.workflow.validation.TranslationFile;

/**
 * A three-way merge of a draft model release with a release that was activated after the draft was started. Process
 * models and forms are merged file by file, and English texts key by key.
 *
 * @param base the customised files from which both started
 */
record ReleaseMerge(Map<String, byte[]> base, Map<String, byte[]> draft, Map<String, byte[]> active) {

    /** One problem for each later change that activating the draft would undo. */
    List<ModelFault> problems(int activeNumber) {
        Set<String> undone = ReleaseFiles.differing(base, active);
        undone.retainAll(ReleaseFiles.differing(draft, active));
        return undone.stream()
                .map(name -> ModelFault.error(name, "", conflicts(name) ? "conflict" : "outdated", activeNumber))
                .toList();
    }

    /** The active files with the draft's changes. The draft wins a conflict, as its problem has announced. */
    Map<String, byte[]> merged() {
        Map<String, byte[]> merged = apply(base, draft, active);
        RegionTranslations.ENGLISH.stream()
                .filter(this::changedInBoth)
                .forEach(name -> mergedTexts(name).ifPresent(it -> merged.put(name, it)));
        return merged;
    }

    private boolean conflicts(String name) {
        return changedInBoth(name)
                && !(RegionTranslations.ENGLISH.contains(name)
                        && mergedTexts(name).isPresent());
    }

    private boolean changedInBoth(String name) {
        return !Arrays.equals(base.get(name), draft.get(name)) && !Arrays.equals(base.get(name), active.get(name));
    }

    /** Empty if one of the files is malformed. */
    private Optional<byte[]> mergedTexts(String name) {
        try {
            return Optional.of(
                    TranslationFile.format(apply(texts(base, name), texts(draft, name), texts(active, name))));
        } catch (IllegalArgumentException malformed) {
            return Optional.empty();
        }
    }

    private static Map<String, String> texts(Map<String, byte[]> files, String name) {
        return TranslationFile.parse(files.getOrDefault(name, new byte[0]));
    }

    /** A copy of the target with the changes from before to after. */
    private static <K, V> Map<K, V> apply(Map<K, V> before, Map<K, V> after, Map<K, V> target) {
        Map<K, V> result = new HashMap<>(target);
        result.keySet().removeIf(key -> before.containsKey(key) && !after.containsKey(key));
        after.forEach((key, value) -> {
            if (!Objects.deepEquals(value, before.get(key))) {
                result.put(key, value);
            }
        });
        return result;
    }
}
