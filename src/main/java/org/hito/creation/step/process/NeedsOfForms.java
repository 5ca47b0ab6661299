package org.hito.creation.step.process;

import java.util.List;
import java.util.Objects;
import java.util.UUID;
import org.hito.firms.need.NeedArea;
import org.hito.firms.need.PhaseNeeds;
import org.hito.firms.need.PhaseNeeds.Named;
import org.springframework.stereotype.Component;

/** What firms need, as forms of the phases ask for it. */
@Component
class NeedsOfForms {

    static final String COMMITMENTS = "record-commitments";
    static final String BENEFICIARIES = "link-beneficiaries";

    private final PhaseNeeds needs;

    NeedsOfForms(PhaseNeeds needs) {
        this.needs = needs;
    }

    void of(UUID initiative, RecordCommitmentsForm form) {
        needs.tell(
                initiative,
                COMMITMENTS,
                Objects.requireNonNullElse(form.bottlenecks(), List.<RecordCommitmentsForm.Bottleneck>of()).stream()
                        .map(it -> new Named(it.bottleneck(), it.reportedBy(), NeedArea.valueOf(it.area())))
                        .toList());
    }

    void of(UUID initiative, LinkBeneficiariesForm form) {
        needs.tell(
                initiative,
                BENEFICIARIES,
                form.beneficiaries().stream()
                        .map(it -> new Named(it.need(), it.name(), null))
                        .toList());
    }
}
