package org.hito.demo;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.hito.workflow.engine.InitialModels;
import org.springframework.context.annotation.Profile;
import org.springframework.core.io.ClassPathResource;
import org.springframework.stereotype.Component;

/** The demo's initial set of process models and forms, which adds a travel request to the standard ones. */
@Component
@Profile("demo")
class DemoRelease implements InitialModels {

    private static final List<String> FILES = List.of(
            "bpmn/requests/trip.bpmn",
            "forms/requests/ask-trip.form",
            "forms/requests/review-trip.form",
            "i18n/forms_en.properties",
            "i18n/models_en.properties");

    @Override
    public SortedMap<String, byte[]> files() {
        SortedMap<String, byte[]> files = new TreeMap<>();
        for (String name : FILES) {
            try {
                files.put(name, new ClassPathResource("demo/release/" + name).getContentAsByteArray());
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
        return files;
    }
}
