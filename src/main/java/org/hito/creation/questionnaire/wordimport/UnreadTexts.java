package org.hito.creation.questionnaire.wordimport;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Collects what was not read. Texts with the same reason and place become one entry. */
final class UnreadTexts {

    private final Map<Map.Entry<UnreadReason, String>, List<String>> texts = new LinkedHashMap<>();

    void add(UnreadReason reason, String place, String text) {
        texts.computeIfAbsent(Map.entry(reason, place), _ -> new ArrayList<>()).add(text);
    }

    List<ReturnedFile.Unread> list() {
        return texts.entrySet().stream()
                .map(it -> new ReturnedFile.Unread(
                        it.getKey().getKey(),
                        it.getKey().getValue(),
                        String.join("\n", it.getValue()).strip()))
                .toList();
    }
}
