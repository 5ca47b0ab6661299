package org.hito.firms.event;

import java.util.List;
import java.util.UUID;
import org.springframework.core.annotation.Order;
import org.springframework.stereotype.Component;

/** Reports checked-in firms as proof that a firm event took place. */
@Component
@Order(1)
class CheckInsAsEventProof implements FirmEventProof {
    private final GuestTable guests;
    private final FirmEventTexts eventTexts;

    CheckInsAsEventProof(GuestTable guests, FirmEventTexts eventTexts) {
        this.guests = guests;
        this.eventTexts = eventTexts;
    }

    @Override
    public List<String> of(UUID firmEventId) {
        List<String> seen = guests.of(firmEventId).stream()
                .filter(Guest::wasThere)
                .map(it -> it.firm().name())
                .toList();
        return seen.isEmpty() ? List.of() : List.of(eventTexts.text("encounter.proof.seen", String.join(", ", seen)));
    }
}
