package org.hito.operation.founding;

import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.hito.initiative.FirmsOfCluster;
import org.springframework.context.MessageSource;
import org.springframework.stereotype.Component;

/** Recognises the placeholder names that stand for unnamed members in an initiative's planned advisory council. */
@Component
class SeatPlaceholders {

    private static final List<Locale> SPOKEN = List.of(Locale.forLanguageTag("es"), Locale.ENGLISH);

    private final MessageSource messages;

    SeatPlaceholders(MessageSource messages) {
        this.messages = messages;
    }

    boolean isPlaceholder(String holder) {
        return names().contains(FirmsOfCluster.plain(holder));
    }

    private Set<String> names() {
        return SPOKEN.stream()
                .flatMap(locale -> IntStream.rangeClosed(1, AdvisersDraft.ADVISERS)
                        .mapToObj(number -> messages.getMessage(
                                "creation.organisation.holder-to-name", new Object[] {number}, locale)))
                .map(FirmsOfCluster::plain)
                .collect(Collectors.toSet());
    }
}
