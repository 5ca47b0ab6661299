package org.hito.history;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.hito.form.FormField;
import org.hito.form.FormSchema;
import org.hito.form.UnsupportedFormSchemaException;
import org.hito.platform.RequestCache;
import org.hito.platform.problem.NotFound;
import org.hito.platform.text.SearchPatterns;
import org.hito.workflow.engine.DeployedForms;
import org.hito.workflow.task.FormTextSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.core.io.Resource;
import org.springframework.core.io.support.PathMatchingResourcePatternResolver;
import org.springframework.stereotype.Component;

/** Looks up the titles of forms and the labels of their options, which records store by key. */
@Component
public class FormLabels {

    private static final String ALL = "classpath*:forms/*/*.form";

    /** @param choices by field key and option value */
    private record Labels(Map<String, String> titles, Map<String, String> choices) {}

    private final FormTextSource texts;
    private final DeployedForms deployed;
    private final Map<Locale, Labels> labelsByLocale = new ConcurrentHashMap<>();

    FormLabels(FormTextSource texts, DeployedForms deployed) {
        this.texts = texts;
        this.deployed = deployed;
    }

    Optional<String> title(String form) {
        return Optional.ofNullable(labels().titles.get(form));
    }

    /** The title of a chamber's own form in its latest version, or else the id. Unlike {@link #title}, it queries. */
    String ownTitle(String id) {
        try {
            DeployedForms.DeployedForm form = RequestCache.read(new OwnForm(id), () -> deployed.latest(id));
            return form.schema()
                    .localised(texts.of(form, LocaleContextHolder.getLocale()))
                    .title();
        } catch (NotFound | UnsupportedFormSchemaException unavailable) {
            return id;
        }
    }

    private record OwnForm(String id) {}

    /** Returns the ids of the forms whose title contains this word, given in lower case and without accents. */
    public List<String> idsMatching(String word) {
        return labels().titles.entrySet().stream()
                .filter(it -> SearchPatterns.plain(it.getValue()).contains(word))
                .map(Map.Entry::getKey)
                .toList();
    }

    Optional<String> choice(String field, String value) {
        return Optional.ofNullable(labels().choices.get(field + "." + value));
    }

    private Labels labels() {
        return labelsByLocale.computeIfAbsent(LocaleContextHolder.getLocale(), this::read);
    }

    private Labels read(Locale locale) {
        Labels read = new Labels(new HashMap<>(), new HashMap<>());
        try {
            for (Resource file : new PathMatchingResourcePatternResolver().getResources(ALL)) {
                String path = file.getURL().getPath();
                String module = path.replaceFirst(".*/forms/([^/]+)/.*", "$1");
                FormSchema form = FormSchema.read(path, file.getContentAsString(StandardCharsets.UTF_8))
                        .localised(texts.of(module, locale));
                read.titles.put(form.id(), form.title());
                add(form.fields(), read);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return read;
    }

    private static void add(List<FormField> fields, Labels read) {
        fields.forEach(field -> {
            field.options().forEach(it -> read.choices.putIfAbsent(field.key() + "." + it.value(), it.label()));
            add(field.children(), read);
        });
    }
}
