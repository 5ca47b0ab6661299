package org.hito.modelling.editor;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.apache.commons.codec.digest.DigestUtils;
import org.hito.form.FormSchema;
import org.hito.form.FormTexts;
import org.hito.workflow.validation.RegionTranslations;
import org.hito.workflow.validation.TranslationFile;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.core.io.ClassPathResource;
import org.springframework.stereotype.Component;

/**
 * Reads and writes the English translations of the processes and forms in a draft model release. It also supplies the
 * model editor's own messages and forms.
 */
@Component
class DraftTexts {

    private static final String MODELS = "i18n/models_en.properties";
    private static final String FORMS = "i18n/forms_en.properties";

    private final Map<String, String> shipped = new HashMap<>();
    private final MessageSource messages;

    DraftTexts(MessageSource messages) throws IOException {
        this.messages = messages;
        for (String bundle : List.of(MODELS, FORMS, "model-editor/forms_en.properties")) {
            shipped.putAll(parse(new ClassPathResource(bundle).getContentAsByteArray()));
        }
    }

    /** A text of the editor itself, in the user's language. */
    String message(String key, Object... arguments) {
        return messages.getMessage("model-editor." + key, arguments, LocaleContextHolder.getLocale());
    }

    /** A text that the editor writes into a model or a form. */
    BilingualText wording(String key) {
        return new BilingualText(
                messages.getMessage("model-editor." + key, null, Locale.forLanguageTag("es")),
                messages.getMessage("model-editor." + key, null, Locale.ENGLISH));
    }

    ProcessGraph graph(DraftFile process) {
        return new ProcessGraph(process.xml(), english(process));
    }

    /** The process with the English texts and the model of the graph, in which corrected requests start over and return to whoever sent them back, and overlaps are removed. */
    DraftFile withGraph(DraftFile process, ProcessGraph graph) {
        RequestRestart.apply(graph);
        SentBackRequests.apply(graph, this::wording);
        new DiagramRouter(graph).removeOverlaps();
        return withEnglish(process.withContent(graph.model().bytes()), graph.english());
    }

    /** The draft's files without this one and its English texts. */
    SortedMap<String, byte[]> without(DraftFile file) {
        SortedMap<String, String> texts = new TreeMap<>(bundle(file));
        SortedMap<String, byte[]> files = new TreeMap<>(file.own());
        if (texts.keySet().removeAll(ofFile(file, texts).keySet())) {
            files.put(bundleName(file), TranslationFile.format(texts));
        }
        files.remove(file.name());
        return files;
    }

    /** One of the editor's own forms, which a chamber cannot replace, in the user's language. */
    FormSchema editorForm(String id) {
        String path = "model-editor/" + id + ".form";
        try {
            FormSchema form = FormSchema.read(path, new ClassPathResource(path).getContentAsString(UTF_8));
            return readsEnglish() ? form.localised(key -> Optional.ofNullable(shipped.get(key))) : form;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The English texts that users would see, by key. */
    Map<String, String> english(DraftFile file) {
        Map<String, String> english = inherited(file);
        english.putAll(ofFile(file, bundle(file)));
        english.values().removeIf(String::isEmpty);
        return english;
    }

    /** The file's texts in the user's language. They are empty where the Spanish text of the file applies. */
    FormTexts translations(DraftFile file) {
        Map<String, String> texts = readsEnglish() ? english(file) : Map.of();
        return key -> Optional.ofNullable(texts.get(key));
    }

    String title(DraftFile file) {
        try {
            return translations(file).text(file.textPrefix()).orElseGet(file::title);
        } catch (UnreadableFile damaged) {
            return file.id();
        }
    }

    /** Changes whenever the file or one of its English texts does. */
    String version(DraftFile file) {
        return DigestUtils.sha256Hex(DigestUtils.sha256Hex(file.content()) + ofFile(file, bundle(file)));
    }

    /** Sets English texts. The bundle keeps only those that the file still has and that differ from Hito's. */
    DraftFile withEnglish(DraftFile file, Map<String, String> changes) {
        Map<String, String> before = bundle(file);
        Map<String, String> inherited = inherited(file);
        Map<String, String> texts = ofFile(file, before);
        SortedMap<String, String> after = new TreeMap<>(before);
        after.keySet().removeAll(texts.keySet());
        texts.putAll(ofFile(file, changes));
        texts.keySet().retainAll(spanish(file).keySet());
        texts.entrySet().removeIf(it -> it.getValue().equals(inherited.getOrDefault(it.getKey(), "")));
        after.putAll(texts);
        return after.equals(before) ? file : file.withFile(bundleName(file), TranslationFile.format(after));
    }

    /** Hito's English applies to the texts whose Spanish is unchanged. */
    private Map<String, String> inherited(DraftFile file) {
        Map<String, String> texts = ofFile(file, shipped);
        if (file.isOwn() && file.shipped().exists()) {
            Map<String, String> original = spanish(file.shipped());
            Map<String, String> current = spanish(file);
            texts.keySet().removeIf(key -> !RegionTranslations.isStandard(key, current.get(key), original));
        }
        return texts;
    }

    private static Map<String, String> spanish(DraftFile file) {
        try {
            return RegionTranslations.spanish(new TreeMap<>(Map.of(file.name(), file.content())));
        } catch (RuntimeException rejectedByParser) {
            throw new UnreadableFile();
        }
    }

    private static Map<String, String> ofFile(DraftFile file, Map<String, String> texts) {
        String title = file.textPrefix();
        String prefix = title + ".";
        Map<String, String> found = new TreeMap<>();
        texts.forEach((key, text) -> {
            if (key.equals(title) || key.startsWith(prefix)) {
                found.put(key, text);
            }
        });
        return found;
    }

    private static String bundleName(DraftFile file) {
        return file.type() == DraftFile.Type.FORM ? FORMS : MODELS;
    }

    private static Map<String, String> bundle(DraftFile file) {
        return parse(file.own().getOrDefault(bundleName(file), new byte[0]));
    }

    private static Map<String, String> parse(byte[] content) {
        try {
            return TranslationFile.parse(content);
        } catch (IllegalArgumentException malformed) {
            throw new UnreadableFile();
        }
    }

    private static boolean readsEnglish() {
        return LocaleContextHolder.getLocale().getLanguage().equals("en");
    }
}
