package org.hito.workflow.region;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.hito.workflow.validation.ModelFault;
import org.hito.workflow.validation.RegionTranslations;
import org.hito.workflow.validation.ReleaseCheck;
import org.hito.workflow.validation.ReleasedModels;

/** Combines Hito's standard models with a region's own files, which replace or add to them. */
public final class RegionModels {

    /** A file in each deployment with regional models. It lists their names, one per line. */
    public static final String LIST = "region.txt";

    private final SortedMap<String, byte[]> standard;
    private final SortedMap<String, byte[]> region;

    public RegionModels(SortedMap<String, byte[]> standard, SortedMap<String, byte[]> region) {
        this.standard = standard;
        this.region = new TreeMap<>(region);
        this.region.keySet().removeIf(ReleasedModels::isRetiredFile);
    }

    /** Returns all the files to deploy. */
    public SortedMap<String, byte[]> together() {
        SortedMap<String, byte[]> all = new TreeMap<>(standard);
        if (!region.isEmpty()) {
            all.putAll(region);
            all.put(LIST, String.join("\n", region.keySet()).getBytes(StandardCharsets.UTF_8));
        }
        return all;
    }

    /** The names of the region's own files among those that are deployed {@link #together}. */
    public static List<String> regionalNames(Map<String, byte[]> deployed) {
        return new String(deployed.getOrDefault(LIST, new byte[0]), StandardCharsets.UTF_8)
                .lines()
                .toList();
    }

    /** Returns the English texts by {@code i18n} key. An empty text means that there is no translation. */
    public Map<String, String> english() {
        return region.isEmpty() ? Map.of() : RegionTranslations.texts(standard, region);
    }

    /** Returns all problems in the region's files. */
    public List<ModelFault> faults() {
        return new ReleaseCheck(standard, together()).faults(region);
    }
}
