package org.hito.finance.accounting;

import java.math.BigDecimal;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.hito.finance.ledger.Movement;
import org.hito.platform.text.NameNormaliser;
import org.springframework.util.StringUtils;

/**
 * The rows of an accounting file whose concepts differ at most in their numbers. A person sees at a glance that "Traslado entre cuentas"
 * is no expense, which no list of words could know for every chamber.
 */
public record ConceptTotal(String concept, boolean receipt, int rows, BigDecimal amount, String currency) {

    private static final int MAX_CONCEPT = 70;

    /** Those with the most words that no other row has come first, because they are the exceptions. */
    static List<ConceptTotal> of(List<EntryValues> rows) {
        record Key(Movement.Kind kind, String currency, List<String> words) {}
        record Ranked(ConceptTotal total, long uniqueWords) {}
        Map<Key, List<EntryValues>> groups = rows.stream()
                .collect(Collectors.groupingBy(
                        it -> new Key(it.kind(), it.currency(), words(it.concept())),
                        LinkedHashMap::new,
                        Collectors.toList()));
        Map<String, Integer> uses = new HashMap<>();
        groups.forEach((key, alike) -> key.words().forEach(it -> uses.merge(it, alike.size(), Integer::sum)));
        return groups.entrySet().stream()
                .map(it -> new Ranked(
                        sum(it.getValue()),
                        it.getKey().words().stream()
                                .filter(word -> uses.getOrDefault(word, 0) == 1)
                                .count()))
                .sorted(Comparator.comparingLong(Ranked::uniqueWords)
                        .thenComparing(it -> it.total().amount())
                        .reversed())
                .map(Ranked::total)
                .toList();
    }

    private static List<String> words(String concept) {
        return List.of(NameNormaliser.of(concept.replaceAll("\\d", "")).split(" ", -1));
    }

    private static ConceptTotal sum(List<EntryValues> alike) {
        EntryValues first = alike.get(0);
        return new ConceptTotal(
                StringUtils.truncate(first.concept(), MAX_CONCEPT),
                first.kind() == Movement.Kind.RECEIVED,
                alike.size(),
                alike.stream().map(EntryValues::amount).reduce(BigDecimal.ZERO, BigDecimal::add),
                first.currency());
    }
}
