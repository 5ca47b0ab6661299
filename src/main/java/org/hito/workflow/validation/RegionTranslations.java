package org.hito.workflow.validation;

import java.io.ByteArrayInputStream;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import org.camunda.bpm.model.bpmn.Bpmn;
import org.camunda.bpm.model.bpmn.instance.BaseElement;
import org.camunda.bpm.model.bpmn.instance.Documentation;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Determines the English texts of a region's own models and forms. If the region changed a Spanish text without translating
 * it, Hito's English text is not used.
 */
public final class RegionTranslations {

    /** The English translations of models and forms. They use the same keys as Hito's files of the same names. */
    public static final List<String> ENGLISH = List.of("i18n/models_en.properties", "i18n/forms_en.properties");

    private final Map<String, String> spanish = new HashMap<>();

    private RegionTranslations(SortedMap<String, byte[]> files) {
        files.forEach((name, content) -> {
            if (name.endsWith(".bpmn")) {
                model(content);
            } else if (name.endsWith(".form")) {
                JsonNode form = JsonMapper.shared().readTree(content);
                String key = name.split("/")[1] + "." + form.path("id").asString("");
                put(key, form.path("title"));
                form(form.path("components"), key + ".");
            }
        });
    }

    /** Returns the English texts by key. An empty text means that there is no translation, and users see the Spanish one. */
    public static Map<String, String> texts(SortedMap<String, byte[]> standard, SortedMap<String, byte[]> region) {
        Map<String, String> before = spanish(only(standard, region.keySet()));
        Map<String, String> texts = new HashMap<>();
        new RegionTranslations(region).spanish.forEach((key, text) -> {
            if (!isStandard(key, text, before)) {
                texts.put(key, "");
            }
        });
        texts.putAll(given(region));
        return texts;
    }

    /** Whether Hito ships or has released this Spanish text, so that its own English applies. */
    public static boolean isStandard(String key, @Nullable String text, Map<String, String> shipped) {
        return Objects.equals(text, shipped.get(key)) || (text != null && ReleasedTexts.contains(key, text));
    }

    /** The Spanish texts of models and forms, by key. */
    public static Map<String, String> spanish(SortedMap<String, byte[]> files) {
        return new RegionTranslations(files).spanish;
    }

    /**
     * The English files of a release without the texts of the elements that replacing some of its files removes. A
     * file that needs no change, or that is itself replaced, is left out.
     */
    public static Map<String, byte[]> afterReplacing(Map<String, byte[]> own, Map<String, byte[]> replacements) {
        try {
            Set<String> removed =
                    new HashSet<>(spanish(only(own, replacements.keySet())).keySet());
            removed.removeAll(spanish(new TreeMap<>(replacements)).keySet());
            Map<String, byte[]> changed = new HashMap<>();
            for (String file : ENGLISH) {
                SortedMap<String, String> texts = TranslationFile.parse(own.getOrDefault(file, new byte[0]));
                if (!replacements.containsKey(file) && texts.keySet().removeAll(removed)) {
                    changed.put(file, TranslationFile.format(texts));
                }
            }
            return changed;
        } catch (RuntimeException malformed) {
            // The check reports the file.
            return Map.of();
        }
    }

    static Map<String, String> given(SortedMap<String, byte[]> region) {
        Map<String, String> given = new HashMap<>();
        for (String file : ENGLISH) {
            given.putAll(TranslationFile.parse(region.getOrDefault(file, new byte[0])));
        }
        return given;
    }

    /** Reports English keys that match no text of the region, as they are probably mistyped. */
    public static void check(SortedMap<String, byte[]> region, SortedMap<String, byte[]> all, List<ModelFault> faults) {
        Set<String> unknown = new TreeSet<>(given(region).keySet());
        unknown.removeIf(ReleasedModels::isRetiredText);
        // Most keys belong to the region's own files, which are few. Parsing all files takes much longer.
        for (SortedMap<String, byte[]> files : List.of(region, all)) {
            if (!unknown.isEmpty()) {
                unknown.removeAll(spanish(files).keySet());
            }
        }
        unknown.forEach(it -> faults.add(ModelFault.error("i18n", it, "translation-key")));
    }

    private static SortedMap<String, byte[]> only(Map<String, byte[]> files, Set<String> names) {
        SortedMap<String, byte[]> named = new TreeMap<>(files);
        named.keySet().retainAll(names);
        return named;
    }

    private void model(byte[] content) {
        var model = Bpmn.readModelFromStream(new ByteArrayInputStream(content));
        String process = model.getModelElementsByType(org.camunda.bpm.model.bpmn.instance.Process.class)
                .iterator()
                .next()
                .getId();
        model.getModelElementsByType(BaseElement.class).forEach(element -> {
            String key = process.equals(element.getId()) ? process : process + "." + element.getId();
            String name = element.getAttributeValue("name");
            if (name != null) {
                spanish.put(key, name);
            }
            element.getDocumentations().stream()
                    .findFirst()
                    .map(Documentation::getTextContent)
                    .ifPresent(it -> spanish.put(key + ".documentation", it.strip()));
        });
    }

    private void form(JsonNode components, String prefix) {
        for (JsonNode component : components) {
            String name = component
                    .path("key")
                    .asString(
                            component.path("path").asString(component.path("id").asString("")));
            String key = prefix + name;
            put(key, component.path("label"));
            put(key, component.path("dateLabel"));
            put(key + ".help", component.path("description"));
            put(key + ".text", component.path("text"));
            put(key + ".patternError", component.path("validate").path("patternErrorMessage"));
            put(key + ".row", component.path("properties").path("row"));
            component
                    .path("values")
                    .forEach(it -> put(key + "." + it.path("value").asString(""), it.path("label")));
            form(component.path("components"), component.has("path") ? key + "." : prefix);
        }
    }

    private void put(String key, JsonNode text) {
        if (text.isString()) {
            spanish.put(key, text.stringValue());
        }
    }
}
