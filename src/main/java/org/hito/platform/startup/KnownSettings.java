package org.hito.platform.startup;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.Comparator;
import java.util.Locale;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.apache.commons.text.similarity.LevenshteinDistance;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DataObjectPropertyName;
import org.springframework.core.io.Resource;
import org.springframework.core.io.support.ResourcePatternResolver;
import org.springframework.core.type.AnnotationMetadata;
import org.springframework.core.type.classreading.CachingMetadataReaderFactory;
import org.springframework.core.type.classreading.MetadataReaderFactory;
import org.springframework.util.ClassUtils;

/**
 * The names of all {@code hito.*} settings: those listed in {@value #LIST} and those of every {@link ConfigurationProperties}
 * class, whether or not its bean is active. A name that ends in {@code .*} covers everything below it.
 */
record KnownSettings(SortedSet<String> names) {

    static final String LIST = "META-INF/hito-settings.txt";

    private static final String BELOW = ".*";

    /** @param resources pass the application context, so that its component scan reuses the class metadata read here */
    static KnownSettings load(ResourcePatternResolver resources) {
        SortedSet<String> names = new TreeSet<>();
        try {
            for (Resource list : resources.getResources("classpath*:" + LIST)) {
                list.getContentAsString(StandardCharsets.UTF_8)
                        .lines()
                        .map(String::strip)
                        .filter(it -> !it.isEmpty() && !it.startsWith("#"))
                        .forEach(names::add);
            }
            MetadataReaderFactory readers = new CachingMetadataReaderFactory(resources);
            for (Resource file : resources.getResources("classpath*:org/hito/**/*.class")) {
                AnnotationMetadata type = readers.getMetadataReader(file).getAnnotationMetadata();
                if (type.hasAnnotation(ConfigurationProperties.class.getName())) {
                    addFields(
                            type.getAnnotations()
                                    .get(ConfigurationProperties.class)
                                    .getString("prefix"),
                            ClassUtils.resolveClassName(type.getClassName(), resources.getClassLoader()),
                            names);
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return new KnownSettings(names);
    }

    static void addFields(String prefix, Class<?> settings, Collection<String> names) {
        for (Field field : settings.getDeclaredFields()) {
            if (Modifier.isStatic(field.getModifiers())) {
                continue;
            }
            String name = prefix + "." + DataObjectPropertyName.toDashedForm(field.getName());
            Class<?> type = field.getType();
            boolean many =
                    type.isArray() || Collection.class.isAssignableFrom(type) || Map.class.isAssignableFrom(type);
            names.add(many ? name + BELOW : name);
            if (type.getName().startsWith("org.hito.") && !type.isEnum()) {
                addFields(name, type, names);
            }
        }
    }

    /** Accepts the spellings that Spring binds: {@code data-dir}, {@code dataDir} and {@code data_dir}. */
    boolean hasProperty(String property) {
        String given = uniform(property);
        return names.stream().anyMatch(it -> {
            String known = uniform(base(it));
            return given.equals(known)
                    || (it.endsWith(BELOW) && (given.startsWith(known + ".") || given.startsWith(known + "[")));
        });
    }

    /** Accepts the spellings that Spring binds: {@code HITO_DATA_DIR} and {@code HITO_DATADIR}. */
    boolean hasVariable(String variable) {
        String given = variable.toUpperCase(Locale.ROOT);
        return names.stream()
                .anyMatch(it -> Stream.of(variable(base(it)), variable(base(it).replace("-", "")))
                        .anyMatch(
                                known -> given.equals(known) || (it.endsWith(BELOW) && given.startsWith(known + "_"))));
    }

    /** Whether the property only groups settings, as {@code hito.backup} does. */
    boolean hasGroup(String property) {
        return names.stream().anyMatch(it -> uniform(it).startsWith(uniform(property) + "."));
    }

    /** The known setting with the smallest edit distance, ignoring case and separators. */
    String nearest(String name) {
        String given = letters(name);
        return names.stream()
                .map(KnownSettings::base)
                .min(Comparator.comparingInt(
                        it -> LevenshteinDistance.getDefaultInstance().apply(given, letters(it))))
                .orElseThrow();
    }

    /** The environment variable of a setting. */
    static String variable(String name) {
        return name.toUpperCase(Locale.ROOT).replace('.', '_').replace('-', '_');
    }

    private static String base(String name) {
        return name.endsWith(BELOW) ? name.substring(0, name.length() - BELOW.length()) : name;
    }

    private static String uniform(String name) {
        return name.toLowerCase(Locale.ROOT).replace("-", "").replace("_", "");
    }

    private static String letters(String name) {
        return uniform(name).replace(".", "");
    }
}
