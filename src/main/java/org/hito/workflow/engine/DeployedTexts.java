package org.hito.workflow.engine;

import java.util.Locale;
import java.util.Map;
import java.util.SortedMap;
import java.util.concurrent.ConcurrentHashMap;
import org.camunda.bpm.engine.RepositoryService;
import org.hito.platform.i18n.SearchableMessageSource;
import org.hito.workflow.region.RegionModels;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/**
 * Looks up the English texts of BPMN models and forms as they were in a given Camunda deployment. Running processes
 * therefore keep their texts when a chamber changes them.
 */
@Component
public class DeployedTexts {

    private final Map<String, Map<String, String>> regional = new ConcurrentHashMap<>();
    private final RepositoryService repository;
    private final SearchableMessageSource texts;

    DeployedTexts(RepositoryService repository, SearchableMessageSource texts) {
        this.repository = repository;
        this.texts = texts;
    }

    /** Null if the reader gets the Spanish text, which is in the model or form itself. */
    public @Nullable String find(String deployment, String key, Locale locale) {
        if (locale.getLanguage().equals("es")) {
            return null;
        }
        String own = locale.getLanguage().equals("en") ? regional(deployment).get(key) : null;
        if (own == null) {
            return texts.shipped(key, locale);
        }
        return own.isEmpty() ? null : own;
    }

    /** Loads outside the map's lock, because a thread that waits for it may hold the last database connection. */
    Map<String, String> regional(String deployment) {
        Map<String, String> known = regional.get(deployment);
        if (known == null) {
            known = load(deployment);
            regional.put(deployment, known);
        }
        return known;
    }

    private Map<String, String> load(String deployment) {
        SortedMap<String, byte[]> files = DeployedRegionFiles.files(repository, deployment);
        return files.isEmpty() ? Map.of() : new RegionModels(ShippedModels.files(), files).english();
    }
}
