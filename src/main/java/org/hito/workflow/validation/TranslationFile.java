package org.hito.workflow.validation;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.StringReader;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.util.Map;
import java.util.Properties;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Reads and writes the English translations of a chamber's customised models and forms, which are properties files in
 * UTF-8.
 */
public final class TranslationFile {

    private TranslationFile() {}

    /** @throws IllegalArgumentException if an escape sequence is malformed */
    public static SortedMap<String, String> parse(byte[] content) {
        Properties properties = new Properties();
        try {
            properties.load(new StringReader(new String(content, UTF_8)));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        SortedMap<String, String> texts = new TreeMap<>();
        properties.stringPropertyNames().forEach(key -> texts.put(key, properties.getProperty(key)));
        return texts;
    }

    /** Sorted and without a timestamp, so that the same texts give the same hash. */
    public static byte[] format(Map<String, String> texts) {
        Properties properties = new Properties();
        properties.putAll(texts);
        StringWriter out = new StringWriter();
        try {
            properties.store(out, null);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return out.toString()
                .lines()
                .skip(1)
                .sorted()
                .collect(Collectors.joining("\n", "", "\n"))
                .getBytes(UTF_8);
    }
}
