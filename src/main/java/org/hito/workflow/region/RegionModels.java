package org.hito.workflow.region;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** What a region puts before the models of Hito or beside them. */
public final class RegionModels {

    /** Lies in a deployment that has models of a region and names them, a line each. */
    public static final String LIST = "region.txt";

    private final SortedMap<String, byte[]> standard;
    private final SortedMap<String, byte[]> region;

    public RegionModels(SortedMap<String, byte[]> standard, SortedMap<String, byte[]> region) {
        this.standard = standard;
        this.region = region;
    }

    /** All that is deployed together. */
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

    /** English by the keys of {@code i18n}; an empty text says that there is none. */
    public Map<String, String> english() {
        return region.isEmpty() ? Map.of() : EnglishOfRegion.texts(standard, region);
    }

    /** All that is wrong, at once. */
    public List<ModelFault> faults() {
        return new ReleaseCheck(standard, together()).faults(region);
    }
}
