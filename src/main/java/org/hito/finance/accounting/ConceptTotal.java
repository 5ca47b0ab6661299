package org.hito.finance.accounting;

import java.math.BigDecimal;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.finance.ledger.Movement;
import org.hito.platform.NameNormaliser;
import org.springframework.util.StringUtils;

/**
 * The rows of an accounting file whose concepts differ at most in their numbers. A person sees at a glance that "Traslado entre cuentas"
 * is no expense, which no list of words could know for every chamber.
 */
public record ConceptTotal(String concept, boolean receipt, int rows, BigDecimal amount, String currency) {

    private static final int MAX_CONCEPT = 70;

    /** Those with the most words that no other row has come first, because they are the exceptions. */
    static List<ConceptTotal> of(List<EntryValues> rows) {
        Map<String, Long> uses = rows.stream()
                .flatMap(it -> words(it.concept()))
                .collect(Collectors.groupingBy(it -> it, Collectors.counting()));
        return rows.stream()
                .collect(Collectors.groupingBy(
                        it -> List.of(
                                it.kind(), it.currency(), words(it.concept()).toList()),
                        LinkedHashMap::new,
                        Collectors.toList()))
                .values()
                .stream()
                .map(ConceptTotal::sum)
                .sorted(Comparator.comparingLong((ConceptTotal it) -> -words(it.concept)
                                .filter(word -> uses.getOrDefault(word, 0L) == 1)
                                .count())
                        .thenComparing(ConceptTotal::amount, Comparator.reverseOrder()))
                .toList();
    }

    private static Stream<String> words(String concept) {
        return Stream.of(NameNormaliser.of(concept.replaceAll("\\d", "")).split(" ", -1));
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
