package org.hito.bench.data;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.commons.codec.digest.DigestUtils;

/**
 * Finds the parts of a value that must change when its row is copied to make large benchmark data: ids, names, numbers,
 * and hashes of texts that contain them.
 */
final class Words {

    private static final String NOT_WITHIN_WORDS = "(?<![\\p{L}\\p{N}])(?:%s)(?![\\p{L}\\p{N}])";

    private static final String DIGEST = "\\b[0-9a-f]{64}\\b";

    private final Set<String> ids;
    private final Map<String, Part> words = new HashMap<>();
    private final Map<String, Part> digests = new HashMap<>();
    private Pattern wanted;

    Words(Set<String> ids) {
        this.ids = ids;
        find();
    }

    /** Adds names and numbers to replace. */
    void add(Map<String, Part> more) {
        words.putAll(more);
        find();
    }

    /** Registers this text's digest, so that each occurrence is replaced by the digest of the changed text. */
    void addDigestOf(String text) {
        digests.put(DigestUtils.sha256Hex(text), new Part.Digest(this, text));
    }

    private void find() {
        String names = words.keySet().stream()
                .sorted(Comparator.comparing(String::length).reversed())
                .map(Pattern::quote)
                .collect(Collectors.joining("|"));
        wanted = Pattern.compile(
                Line.ID + "|" + DIGEST + (names.isEmpty() ? "" : "|" + NOT_WITHIN_WORDS.formatted(names)));
    }

    Text in(String text) {
        List<Part> parts = new ArrayList<>();
        int from = 0;
        Matcher found = wanted.matcher(text);
        while (found.find()) {
            Part part = part(found.group());
            if (part != null) {
                parts.add(new Part.Fixed(text.substring(from, found.start())));
                parts.add(part);
                from = found.end();
            }
        }
        parts.add(new Part.Fixed(text.substring(from)));
        return new Text(parts);
    }

    private Part part(String word) {
        if (ids.contains(word)) {
            return Part.Id.of(word);
        }
        return digests.containsKey(word) ? digests.get(word) : words.get(word);
    }
}
