package org.hito.council.minutes.draft;

import java.util.Objects;
import java.util.UUID;
import java.util.stream.Stream;
import org.hito.council.minutes.CanonicalMinutesText;
import org.hito.council.minutes.DraftPoint;
import org.hito.council.minutes.Minutes;
import org.hito.council.minutes.MinutesDrafted;
import org.hito.council.minutes.MinutesList;
import org.hito.council.minutes.MinutesText.Part;
import org.springframework.context.event.EventListener;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/**
 * Stores a copy of the generated text when minutes are drafted. The chair's and secretary's edits are later merged into
 * this copy, which itself stays unchanged.
 */
@Component
class DraftInitialiser {

    private final MinutesList minutes;
    private final CanonicalMinutesText canonical;
    private final DraftTable table;

    DraftInitialiser(MinutesList minutes, CanonicalMinutesText canonical, DraftTable table) {
        this.minutes = minutes;
        this.canonical = canonical;
        this.table = table;
    }

    @EventListener
    @Transactional(propagation = Propagation.MANDATORY)
    public void on(MinutesDrafted event) {
        minutes.find(event.minutes())
                .filter(it -> it.corrects() == null && !table.has(it.id()))
                .ifPresent(this::begin);
    }

    private void begin(Minutes drafted) {
        UUID id = drafted.id();
        table.begin(
                id,
                canonical.write(new CanonicalMinutesText.Bilingual(drafted.spanish(), drafted.english())),
                Stream.concat(
                                drafted.spanish().parts().stream()
                                        .map(Part::point)
                                        .filter(Objects::nonNull)
                                        .distinct(),
                                Stream.of(DraftPoint.BESIDE))
                        .toList());
    }
}
