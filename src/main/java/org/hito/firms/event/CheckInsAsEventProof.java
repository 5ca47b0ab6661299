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
    private final FirmEventTexts words;

    CheckInsAsEventProof(GuestTable guests, FirmEventTexts words) {
        this.guests = guests;
        this.words = words;
    }

    @Override
    public List<String> of(UUID encounter) {
        List<String> seen = guests.of(encounter).stream()
                .filter(Guest::wasThere)
                .map(it -> it.firm().name())
                .toList();
        return seen.isEmpty() ? List.of() : List.of(words.text("encounter.proof.seen", String.join(", ", seen)));
    }
}
