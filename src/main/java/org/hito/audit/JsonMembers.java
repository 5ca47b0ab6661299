package org.hito.audit;

import java.util.LinkedHashMap;
import java.util.Map;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/** Splits a JSON object into its members, keeping the exact text of each value, because hashed text must not be reformatted. */
final class JsonMembers {

    private static final JsonMapper JSON = JsonMapper.shared();

    private JsonMembers() {}

    /** Input that is not an object gives a meaningless result but no error. Its hash will not match. */
    static Map<String, String> of(String json) {
        Map<String, String> members = new LinkedHashMap<>();
        String name = null;
        boolean quoted = false;
        int depth = 0;
        int start = 1;
        for (int i = 0; i < json.length(); i++) {
            char c = json.charAt(i);
            if (c == '\\') {
                i++;
            } else if (c == '"') {
                quoted = !quoted;
            } else if (quoted) {
                continue;
            } else if (c == '{' || c == '[') {
                depth++;
            } else if (c == ':' && depth == 1) {
                name = name(json.substring(start, i));
                start = i + 1;
            } else if (c == ',' && depth == 1 || (c == '}' || c == ']') && --depth == 0) {
                if (name != null) {
                    members.put(name, json.substring(start, i));
                }
                start = i + 1;
            }
        }
        return members;
    }

    private static String name(String quoted) {
        try {
            return quoted.indexOf('\\') < 0 && quoted.length() > 1
                    ? quoted.substring(1, quoted.length() - 1)
                    : JSON.readValue(quoted, String.class);
        } catch (JacksonException noName) {
            return quoted;
        }
    }

    /** Whether the JSON consists of exactly these members, each once and with nothing else. */
    static boolean matchExactly(Map<String, String> members, String json) {
        StringBuilder written = new StringBuilder(json.length()).append('{');
        members.forEach((name, value) -> written.append(written.length() > 1 ? "," : "")
                .append(quoted(name))
                .append(':')
                .append(value));
        return written.append('}').toString().equals(json);
    }

    private static String quoted(String name) {
        return name.chars().allMatch(it -> it >= ' ' && it != '"' && it != '\\')
                ? '"' + name + '"'
                : HashChain.canonicalValue(name);
    }
}
