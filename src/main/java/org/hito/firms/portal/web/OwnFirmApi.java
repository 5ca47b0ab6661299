package org.hito.firms.portal.web;

import io.swagger.v3.oas.annotations.Operation;
import java.util.List;
import java.util.UUID;
import org.hito.firms.portal.OwnFirm;
import org.hito.firms.portal.OwnFirmEvent;
import org.hito.firms.question.FirmQuestion;
import org.hito.firms.question.FirmQuestionKind;
import org.hito.identity.OpenToFirms;
import org.hito.organisation.register.Organisation;
import org.hito.organisation.register.OrganisationProfileSource.Section;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;

/** The REST endpoint with which a firm's account reads its own firm. */
@RestController
@RequestMapping("/api/firm")
@OpenToFirms
class OwnFirmApi {

    private final OwnFirm firm;

    OwnFirmApi(OwnFirm firm) {
        this.firm = firm;
    }

    /**
     * @param initiatives those in which it takes part and can state a need
     * @param questions its unanswered questions
     * @param encounters the firm events to which it is invited; it replies, or changes its reply, by answering
     *     {@code question}
     * @param sections its needs, benefits, contributions, gains and partners
     */
    record OwnFirmJson(
            UUID id,
            String name,
            List<Named> initiatives,
            List<Question> questions,
            List<OwnFirmEvent> encounters,
            List<Section> sections) {}

    record Named(UUID id, String name) {}

    record Question(UUID id, FirmQuestionKind about, UUID initiative) {

        static Question of(FirmQuestion it) {
            return new Question(it.id(), it.about(), it.initiative());
        }
    }

    @GetMapping
    @Operation(summary = "Read your own firm", description = "For firm accounts.")
    OwnFirmJson own() {
        Organisation organisation = firm.get();
        return new OwnFirmJson(
                organisation.id(),
                organisation.name(),
                firm.initiatives().stream()
                        .map(it -> new Named(it.id(), it.name()))
                        .toList(),
                firm.questions().stream().map(it -> Question.of(it.question())).toList(),
                firm.firmEvents(),
                firm.profile().sections());
    }
}
