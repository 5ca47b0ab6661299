package org.hito.workflow.engine;

import java.util.List;
import java.util.SortedMap;
import java.util.concurrent.atomic.AtomicReference;
import org.hito.workflow.region.RegionModels;
import org.hito.workflow.validation.ModelFault;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import org.springframework.util.ConcurrentLruCache;

/**
 * Validates the models, forms and decision tables that a chamber has customised. Validation can take a second, so recent
 * results are cached by the hash of the files.
 */
@Component
public class ModelChecks {

    private static final int CACHED_RESULTS = 64;

    private final ConcurrentLruCache<String, AtomicReference<@Nullable List<ModelFault>>> results =
            new ConcurrentLruCache<>(CACHED_RESULTS, hash -> new AtomicReference<>());

    public List<ModelFault> faults(SortedMap<String, byte[]> own) {
        if (own.isEmpty()) {
            return List.of();
        }
        AtomicReference<@Nullable List<ModelFault>> cached = results.get(ModelDeployment.hash(own));
        List<ModelFault> faults = cached.get();
        if (faults == null) {
            faults = List.copyOf(new RegionModels(ShippedModels.files(), own).faults());
            cached.set(faults);
        }
        return faults;
    }
}
