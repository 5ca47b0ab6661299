package org.hito.creation.step.process;

import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.Stream;
import org.hito.initiative.event.NeedsReported;
import org.hito.initiative.event.NeedsReported.Need;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.stereotype.Component;

/** Publishes a {@link NeedsReported} event with the firms' needs and bottlenecks that were entered in a phase's form. */
@Component
class FormNeedsPublisher {

    private final ApplicationEventPublisher events;

    FormNeedsPublisher(ApplicationEventPublisher events) {
        this.events = events;
    }

    void of(UUID initiative, RecordCommitmentsForm form) {
        events.publishEvent(new NeedsReported(
                initiative,
                NeedsReported.COMMITMENTS_FORM,
                Objects.requireNonNullElse(form.bottlenecks(), List.<RecordCommitmentsForm.Bottleneck>of()).stream()
                        .map(it -> new Need(it.bottleneck(), it.reportedBy(), it.area()))
                        .toList()));
    }

    void of(UUID initiative, LinkBeneficiariesForm form) {
        events.publishEvent(new NeedsReported(
                initiative,
                NeedsReported.BENEFICIARIES_FORM,
                form.beneficiaries().stream()
                        .flatMap(it -> Stream.ofNullable(it.need()).map(need -> new Need(need, it.name(), null)))
                        .toList()));
    }
}
