package org.hito.admin.invitation;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.identity.SeatsToFill;
import org.hito.identity.person.PersonRules;
import org.hito.platform.text.NameNormaliser;
import org.jspecify.annotations.Nullable;
import org.springframework.context.MessageSource;

/** Matches the council seats named in an uploaded list of people with the vacant seats. Each seat is assigned only once. */
final class VacantSeatMatcher {

    private final List<SeatsToFill.VacantSeat> vacant;
    private final MessageSource texts;

    VacantSeatMatcher(List<SeatsToFill.VacantSeat> vacant, MessageSource texts) {
        this.vacant = vacant.stream().filter(it -> it.needs() == null).collect(Collectors.toCollection(ArrayList::new));
        this.texts = texts;
    }

    /** @param typed a seat's institution or position, with the council's name before it if several councils have such a seat */
    SeatsToFill.@Nullable VacantSeat take(String typed, PersonRules.Check check) {
        String wanted = NameNormaliser.of(typed);
        List<SeatsToFill.VacantSeat> matches =
                vacant.stream().filter(it -> names(it).anyMatch(wanted::equals)).toList();
        if (matches.isEmpty()) {
            check.refuse("seat", "unknown", typed);
            return null;
        }
        SeatsToFill.VacantSeat first = matches.get(0);
        if (matches.stream()
                .anyMatch(it ->
                        !it.body().equals(first.body()) || !it.institution().equals(first.institution()))) {
            check.refuse("seat", "ambiguous", typed, first.body() + ": " + first.institution());
            return null;
        }
        vacant.remove(first);
        return first;
    }

    private Stream<String> names(SeatsToFill.VacantSeat seat) {
        return Stream.concat(
                        Stream.of(seat.institution()),
                        Stream.of("es", "en")
                                .map(it -> texts.getMessage(seat.position(), null, Locale.forLanguageTag(it))))
                .flatMap(it -> Stream.of(it, seat.body() + " " + it))
                .map(NameNormaliser::of);
    }
}
