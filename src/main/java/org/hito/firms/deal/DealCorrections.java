package org.hito.firms.deal;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.hito.firms.event.FirmEvent;
import org.hito.firms.event.FirmEvents;
import org.hito.form.FieldError;
import org.hito.organisation.enrolment.Participation;
import org.hito.platform.Ids;
import org.hito.register.StoredRow;
import org.hito.workflow.task.form.Answers;
import org.hito.workflow.task.form.FormPrefill;
import org.springframework.stereotype.Component;
import tools.jackson.databind.node.ObjectNode;

/**
 * Prefills and validates the form that corrects a sale. The fields and rules depend on its origin: a firm event, the firm's
 * own report or a direct sale.
 */
@Component
class DealCorrections {

    private static final String ALWAYS = "=true";
    private static final String BUYER = "buyer";

    private final FirmEvents firmEvents;
    private final DealParties dealParties;
    private final Participation participation;

    DealCorrections(FirmEvents firmEvents, DealParties dealParties, Participation participation) {
        this.firmEvents = firmEvents;
        this.dealParties = dealParties;
        this.participation = participation;
    }

    /** A sale at an event has no channel. One that the firm reported itself has no buyer and no description either. */
    FormPrefill options(StoredRow deal) {
        Optional<FirmEvent> event = event(deal);
        if (event.isEmpty()) {
            return new FormPrefill(null, Map.of("firms", participation.options(deal.initiative())));
        }
        Map<String, String> hidden = deal.text("question").isEmpty()
                ? Map.of("channel", ALWAYS)
                : Map.of("channel", ALWAYS, BUYER, ALWAYS, "what", ALWAYS);
        return new FormPrefill(null, Map.of("firms", dealParties.options(event.get())), hidden);
    }

    List<FieldError> errors(StoredRow deal, Answers answers) {
        List<FieldError> errors = new ArrayList<>();
        event(deal).ifPresent(it -> errors.addAll(answers.notBefore("day", it.firstDay())));
        String seller = answers.text("seller").orElse(deal.text("seller"));
        answers.text(BUYER)
                .ifPresent(it -> errors.addAll(dealParties.rejectSameParty(deal.initiative(), seller, BUYER, it)));
        return errors;
    }

    /** A changed name is looked up in the register again. */
    void resolveBuyer(StoredRow deal, ObjectNode columns) {
        String name = columns.path("buyer_name").asString("");
        if (!name.isEmpty() && !name.equals(deal.text("buyer_name"))) {
            Counterparty buyer = dealParties.party(deal.initiative(), name);
            columns.put(BUYER, Objects.toString(buyer.id(), null)).put("buyer_name", buyer.name());
        }
    }

    private Optional<FirmEvent> event(StoredRow deal) {
        return Ids.find(deal.text("encounter")).map(firmEvents::known);
    }
}
