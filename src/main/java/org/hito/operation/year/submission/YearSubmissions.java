package org.hito.operation.year.submission;

import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.apache.commons.codec.digest.DigestUtils;
import org.hito.council.advisory.AdviceQuestion;
import org.hito.council.advisory.AskAdvisers;
import org.hito.council.body.Bodies;
import org.hito.council.item.ItemDocument;
import org.hito.council.item.MatterType;
import org.hito.council.item.Question;
import org.hito.council.round.matter.OpenItem;
import org.hito.council.round.matter.PutToVote;
import org.hito.council.session.recall.WithdrawUndecidedMatters;
import org.hito.initiative.Initiative;
import org.hito.initiative.Initiatives;
import org.hito.operation.year.OperatingYear;
import org.hito.operation.year.OperatingYearRepository;
import org.hito.operation.year.amendment.PlanEdits;
import org.hito.operation.year.document.WaivedStepsNote;
import org.hito.operation.year.document.YearDocument;
import org.hito.operation.year.document.YearDocument.Kind;
import org.hito.operation.year.document.YearDocuments;
import org.hito.operation.year.document.YearSubmissionTexts;
import org.hito.operation.year.document.YearView;
import org.hito.operation.year.query.ApprovedPlans;
import org.hito.operation.year.query.ReadYear;
import org.hito.organisation.register.ParticipantRegister;
import org.hito.platform.community.WorkingDays;
import org.hito.platform.problem.StateConflict;
import org.hito.platform.text.CanonicalJson;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;
import tools.jackson.databind.json.JsonMapper;

/** Submits a year's plan or report to the advisory or promoter council, as a frozen and hashed document. */
@Component
public class YearSubmissions {

    private final OperatingYearRepository operatingYearRepository;
    private final YearDocuments documents;
    private final ReadYear read;
    private final YearSubmissionTexts text;
    private final Initiatives initiatives;
    private final ParticipantRegister register;
    private final Bodies bodies;
    private final AskAdvisers askAdvisers;
    private final OpenItem openItem;
    private final WorkingDays days;
    private final JsonMapper json;
    private final Clock clock;
    private final WaivedStepsNote waivedStepsNote;
    private final WithdrawUndecidedMatters withdrawal;
    private final PlanEdits edits;
    private final ApprovedPlans plans;
    private final PutToVote putToVote;

    YearSubmissions(
            OperatingYearRepository operatingYearRepository,
            YearDocuments documents,
            ReadYear read,
            YearSubmissionTexts text,
            Initiatives initiatives,
            ParticipantRegister register,
            Bodies bodies,
            AskAdvisers askAdvisers,
            OpenItem openItem,
            WorkingDays days,
            JsonMapper json,
            Clock clock,
            WaivedStepsNote waivedStepsNote,
            PutToVote putToVote,
            ApprovedPlans plans,
            PlanEdits edits,
            WithdrawUndecidedMatters withdrawal) {
        this.operatingYearRepository = operatingYearRepository;
        this.documents = documents;
        this.read = read;
        this.text = text;
        this.initiatives = initiatives;
        this.register = register;
        this.bodies = bodies;
        this.askAdvisers = askAdvisers;
        this.openItem = openItem;
        this.days = days;
        this.json = json;
        this.clock = clock;
        this.waivedStepsNote = waivedStepsNote;
        this.putToVote = putToVote;
        this.plans = plans;
        this.edits = edits;
        this.withdrawal = withdrawal;
    }

    /** Consults the advisers on the plan. Returns the consultation's id, or empty if there is nobody to consult. */
    @Transactional(propagation = Propagation.MANDATORY)
    public Optional<UUID> consultAdvisers(UUID id) {
        OperatingYear year = operatingYearRepository.get(id);
        Initiative initiative = initiatives.get(year.initiative());
        UUID body = initiative.advisoryBody();
        if (body == null) {
            return Optional.empty();
        }
        YearView plan = read.toSubmit(year);
        Draft draft = draft(year, Kind.PLAN, plan);
        Optional<UUID> request = askAdvisers.execute(new AdviceQuestion(
                body,
                initiative.id(),
                null,
                null,
                text.title(Kind.PLAN, initiative.name(), year.number()),
                text.plan(plan),
                List.of(draft.paper),
                days.endOfWorkingDay(bodies.get(body).rule().workingDaysOpen(), clock.instant())));
        request.ifPresent(it -> freeze(draft, null, it));
        return request;
    }

    /** Opens the matter in which the promoter council decides on the plan. */
    @Transactional(propagation = Propagation.MANDATORY)
    public UUID submitPlan(UUID id) {
        OperatingYear year = operatingYearRepository.get(id);
        YearView plan = read.toSubmit(year);
        return item(year, draft(year, Kind.PLAN, plan), text.plan(plan));
    }

    /** Opens the matter in which the promoter council decides on the report, and so on the initiative's future. */
    @Transactional(propagation = Propagation.MANDATORY)
    public UUID submitReport(UUID id, String summary) {
        OperatingYear year = operatingYearRepository.change(id, OperatingYear::reportSubmitted);
        Optional.ofNullable(plans.of(year).pending())
                .map(YearDocument::item)
                .ifPresent(it -> withdrawal.withdraw(it, text.message("operation.amendment.withdrawn")));
        edits.changed(year);
        YearView report = read.toReport(year, summary);
        return item(year, draft(year, Kind.REPORT, report), text.report(report));
    }

    /** Opens a strategic matter on the plan as it is now, for which the year's process does not wait. */
    @Transactional(propagation = Propagation.MANDATORY)
    void submitAmendment(OperatingYear year, @Nullable String goal, String grounds) {
        Initiative initiative = initiatives.get(year.initiative());
        YearView plan = read.forCouncil(year).asAmendment(goal);
        Draft draft = draft(year, Kind.PLAN, plan);
        UUID item = putToVote.execute(new Question(
                body(initiative),
                MatterType.PLAN_AMENDMENT,
                initiative.id(),
                year.id(),
                1,
                text.amendmentTitle(initiative.name(), year.number()),
                text.amendment(plan, year.goal(), grounds),
                List.of(draft.paper),
                register.firmNames(initiative.id()),
                initiative.directing()));
        freeze(draft, item, null);
    }

    private static UUID body(Initiative initiative) {
        UUID body = initiative.body();
        if (body == null) {
            throw new StateConflict("problem.no-deciding-body");
        }
        return body;
    }

    private UUID item(OperatingYear year, Draft draft, String description) {
        Initiative initiative = initiatives.get(year.initiative());
        UUID body = body(initiative);
        int submission = 1
                + (int) documents.of(year.id()).stream()
                        .filter(it -> it.kind() == draft.kind && it.item() != null)
                        .count();
        UUID item = openItem.execute(new Question(
                body,
                draft.kind == Kind.PLAN ? MatterType.ANNUAL_PLAN : MatterType.ANNUAL_REPORT,
                initiative.id(),
                year.id(),
                submission,
                text.title(draft.kind, initiative.name(), year.number()),
                description + waivedStepsNote.lines(initiative.id()),
                List.of(draft.paper),
                register.firmNames(initiative.id()),
                initiative.directing()));
        freeze(draft, item, null);
        return item;
    }

    private record Draft(OperatingYear year, Kind kind, int number, String content, ItemDocument paper) {}

    private Draft draft(OperatingYear year, Kind kind, YearView view) {
        int number = documents.of(year.id()).size() + 1;
        String content = CanonicalJson.of(json.valueToTree(view));
        String href = "/initiatives/%s/years/%d/papers/%d".formatted(year.initiative(), year.number(), number);
        return new Draft(
                year,
                kind,
                number,
                content,
                new ItemDocument(text.documentTitle(kind, year.number()), href, DigestUtils.sha256Hex(content)));
    }

    private void freeze(Draft draft, @Nullable UUID item, @Nullable UUID request) {
        documents.freeze(new YearDocument(
                UUID.randomUUID(),
                draft.year.id(),
                draft.kind,
                draft.number,
                item,
                request,
                draft.content,
                draft.paper.sha256(),
                clock.instant()));
    }
}
