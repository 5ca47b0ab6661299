package org.hito.firms.service;

import java.time.Clock;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.hito.command.CommandRoute;
import org.hito.command.LocksInitiative;
import org.hito.command.SubjectLoader;
import org.hito.command.Target;
import org.hito.firms.FirmCandidates;
import org.hito.form.FieldError;
import org.hito.form.FormOption;
import org.hito.initiative.Initiative;
import org.hito.initiative.TeamAccess;
import org.hito.organisation.enrolment.Participation;
import org.hito.organisation.register.Organisations;
import org.hito.platform.CurrentUser;
import org.hito.platform.Ids;
import org.hito.platform.Permission;
import org.hito.platform.community.CommunityCalendar;
import org.hito.platform.problem.NotFound;
import org.hito.platform.problem.StateConflict;
import org.hito.workflow.task.command.CommandForm;
import org.hito.workflow.task.command.FormCommand;
import org.hito.workflow.task.command.FormInput;
import org.hito.workflow.task.form.Answers;
import org.hito.workflow.task.form.FormPrefill;
import org.hito.workflow.task.form.TaskForms;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * Records that a firm received a service. The firm is locked, so that only one of two concurrent free deliveries
 * succeeds. The page is hand-written, because the user searches for the firm first.
 */
@CommandRoute(
        name = "deliver-service",
        summary =
                "Record that a firm received a service; a firm that the form does not offer is named by its id or tax id",
        page = "/services/{id}/deliver",
        api = "POST /api/service-deliveries",
        operation = "delivery_deliver",
        status = HttpStatus.CREATED,
        customPage = true)
@CommandForm(title = "delivery.deliver", subjectField = "service")
@LocksInitiative("SELECT initiative FROM cluster_service WHERE id = :id")
public class DeliverService
        implements FormCommand<DeliverService.Scope, ServiceDelivery>, SubjectLoader<DeliverService.Scope> {

    /**
     * The services that the form offers.
     *
     * @param service the only one, or null for all services of the initiatives
     */
    public record Scope(@Nullable ClusterService service, List<Initiative> initiatives) {}

    private final TeamAccess access;
    private final ServiceTable services;
    private final DeliveryTable deliveries;
    private final FreeServiceLimit freeServiceLimit;
    private final DeliveryFirmOptions deliveryFirmOptions;
    private final Participation participation;
    private final PriceTerms terms;
    private final Organisations organisations;
    private final ServiceAuditWriter auditLog;
    private final CurrentUser currentUser;
    private final CommunityCalendar calendar;
    private final Clock clock;
    private final JsonMapper json;

    DeliverService(
            TeamAccess access,
            ServiceTable services,
            DeliveryTable deliveries,
            FreeServiceLimit freeServiceLimit,
            DeliveryFirmOptions deliveryFirmOptions,
            Participation participation,
            PriceTerms terms,
            Organisations organisations,
            ServiceAuditWriter auditLog,
            CurrentUser currentUser,
            CommunityCalendar calendar,
            Clock clock,
            JsonMapper json) {
        this.access = access;
        this.services = services;
        this.deliveries = deliveries;
        this.freeServiceLimit = freeServiceLimit;
        this.deliveryFirmOptions = deliveryFirmOptions;
        this.participation = participation;
        this.terms = terms;
        this.organisations = organisations;
        this.auditLog = auditLog;
        this.currentUser = currentUser;
        this.calendar = calendar;
        this.clock = clock;
        this.json = json;
    }

    /** The form can be requested for a service, for an initiative, or for all of the user's initiatives. */
    @Override
    public Scope find(Target target) {
        UUID id = target.hasId() ? target.id("problem.service-not-found") : null;
        return Optional.ofNullable(id)
                .flatMap(services::find)
                .map(this::only)
                .orElseGet(() -> new Scope(null, access.recordable(id)));
    }

    /** On submit the id comes from the field {@code service}, so an unknown one is an error of that field. */
    @Override
    public Scope lock(Target target) {
        return Ids.find(target.text("id"))
                .flatMap(services::find)
                .map(this::only)
                .orElseGet(() -> new Scope(null, access.recordable(null)));
    }

    private Scope only(ClusterService service) {
        access.requireVisible(service.initiative(), "problem.service-not-found");
        return new Scope(service, access.recordable(service.initiative()));
    }

    @Override
    public String page(Scope scope) {
        return "/services";
    }

    @Override
    public @Nullable UUID initiative(Scope scope) {
        return scope.service() == null ? null : scope.service().initiative();
    }

    /** A scope contains only initiatives in which the user may record. */
    @Override
    public Permission permission(Scope scope) {
        return Permission.granted();
    }

    /** A service that has deliveries needs no query to know that firms exist. */
    public Permission hasCandidates(ClusterService service) {
        return service.deliveries() > 0
                ? Permission.granted()
                : candidates(deliveryFirmOptions.likely(service.initiative(), Set.of()))
                        .permission();
    }

    private static FirmCandidates candidates(List<FormOption> firms) {
        return FirmCandidates.of(firms, "problem.no-firm-to-serve");
    }

    @Override
    public FormPrefill prefill(Scope scope) {
        List<ClusterService> offered =
                services
                        .offered(
                                scope.initiatives().stream().map(Initiative::id).toList())
                        .stream()
                        .filter(it -> scope.service() == null
                                || it.id().equals(scope.service().id()))
                        .toList();
        if (offered.isEmpty()) {
            throw new StateConflict("problem.no-service-to-deliver");
        }
        ClusterService first = offered.get(0);
        List<FormOption> firms =
                candidates(deliveryFirmOptions.offered(first, served(first))).requireAny();
        ObjectNode data = json.createObjectNode()
                .put("service", first.id().toString())
                .put("day", calendar.today().toString());
        return new FormPrefill(
                data,
                Map.of(
                        "services",
                        offered.stream()
                                .map(it -> new FormOption(it.id().toString(), it.name()))
                                .toList(),
                        "firms",
                        firms),
                null,
                PriceTerms.hidden(offered),
                terms.help(offered));
    }

    /** Returns the firms that may not receive this free service because they do not take part in the initiative. */
    public Set<UUID> outside(ClusterService service, Collection<UUID> firms) {
        return deliveryFirmOptions.outside(service, firms);
    }

    /** Returns the firms that may not receive this free service because they recently got a free one of the same line. */
    public Set<UUID> served(ClusterService service) {
        return service.free() ? Set.copyOf(freeServiceLimit.served(service.line(), calendar.today())) : Set.of();
    }

    /** Narrows the form to the firm with this id or tax id. Any other value leaves the form as it is. */
    public TaskForms.PreparedForm forFirm(TaskForms.PreparedForm form, @Nullable String firm) {
        return Optional.ofNullable(firm)
                .flatMap(deliveryFirmOptions::named)
                .map(it -> form.choosing("firm", it))
                .orElse(form);
    }

    @Override
    public ServiceDelivery execute(Scope scope, FormInput input) {
        ObjectNode sent = input.raw().deepCopy();
        Optional<FormOption> named = deliveryFirmOptions.named(sent.path("firm").asString(""));
        named.ifPresent(it -> sent.put("firm", it.value()));
        TaskForms.PreparedForm variant =
                named.map(it -> input.form().choosing("firm", it)).orElse(input.form());
        DeliverServiceForm form = input.validate(variant, sent, DeliverServiceForm.class, this::wrong);
        ClusterService service = Objects.requireNonNull(scope.service());
        UUID firm = UUID.fromString(form.firm());
        if (!deliveries.lockFirm(firm)) {
            throw new NotFound("problem.actor-not-found");
        }
        UUID override = service.free()
                ? freeServiceLimit.exceptionFor(service.id(), service.line(), firm, form.day(), null)
                : null;
        if (service.free()) {
            participation.mustTakePart(service.initiative(), firm);
        }
        ServiceDelivery delivery = new ServiceDelivery(
                UUID.randomUUID(),
                service.id(),
                service.name(),
                service.initiative(),
                service.initiativeName(),
                firm,
                organisations.name(firm),
                service.line(),
                service.free(),
                form.day(),
                form.notes().strip(),
                Objects.requireNonNullElse(form.evidence(), List.of()),
                override,
                currentUser.person(),
                clock.instant(),
                PriceTerms.of(service, form.day(), form.payBy()));
        deliveries.add(delivery);
        auditLog.delivered(service, delivery, input.evidence());
        return delivery;
    }

    @Override
    public String location(ServiceDelivery delivery) {
        return "/api/service-deliveries/" + delivery.id();
    }

    private List<FieldError> wrong(Answers answers) {
        List<FieldError> errors = new ArrayList<>(answers.notInFuture("day", calendar));
        answers.day("day").ifPresent(day -> errors.addAll(answers.notBefore(PriceTerms.FIELD, day)));
        return errors;
    }
}
