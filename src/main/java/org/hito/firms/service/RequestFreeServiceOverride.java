package org.hito.firms.service;

import java.time.Clock;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.hito.command.CommandRoute;
import org.hito.command.InputCheck;
import org.hito.command.InputCommand;
import org.hito.council.item.MatterType;
import org.hito.council.item.Question;
import org.hito.council.round.MatterHandler;
import org.hito.council.round.RoundClosed;
import org.hito.council.round.matter.PutToVote;
import org.hito.initiative.Initiatives;
import org.hito.initiative.TeamAccess;
import org.hito.platform.CurrentUser;
import org.hito.platform.Ids;
import org.hito.platform.Permission;
import org.hito.platform.i18n.DateFormatter;
import org.hito.platform.problem.NotFound;
import org.hito.platform.problem.StateConflict;
import org.hito.workflow.task.pending.InAppNotifications;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.dao.DuplicateKeyException;
import org.springframework.http.HttpStatus;

/**
 * Asks the initiative's council to vote on letting a firm receive a second free service in the same category, and
 * stores the decision. The vote counts as a strategic decision. An approval is valid for one delivery of that service
 * to that firm.
 */
@CommandRoute(
        name = "request-override",
        summary = "Ask the council to let a firm repeat a free service",
        page = "/services/{id}/overrides",
        operation = "delivery_ask",
        status = HttpStatus.CREATED,
        notice = "delivery.override.asked")
class RequestFreeServiceOverride
        implements InputCommand<ClusterService, ServiceOverrideRequest, ServiceOverride>, MatterHandler {

    private static final List<String> TEAM = List.of("director", "professional");

    private final DeliveryTable deliveries;
    private final ServiceOverrideTable overrides;
    private final FreeServiceLimit freeServiceLimit;
    private final TeamAccess access;
    private final Initiatives initiatives;
    private final PutToVote putToVote;
    private final ServiceAuditWriter auditLog;
    private final InAppNotifications inAppNotifications;
    private final CurrentUser currentUser;
    private final DateFormatter dateFormatter;
    private final MessageSource texts;
    private final Clock clock;

    RequestFreeServiceOverride(
            DeliveryTable deliveries,
            ServiceOverrideTable overrides,
            FreeServiceLimit freeServiceLimit,
            TeamAccess access,
            Initiatives initiatives,
            PutToVote putToVote,
            ServiceAuditWriter auditLog,
            InAppNotifications inAppNotifications,
            CurrentUser currentUser,
            DateFormatter dateFormatter,
            MessageSource texts,
            Clock clock) {
        this.deliveries = deliveries;
        this.overrides = overrides;
        this.freeServiceLimit = freeServiceLimit;
        this.access = access;
        this.initiatives = initiatives;
        this.putToVote = putToVote;
        this.auditLog = auditLog;
        this.inAppNotifications = inAppNotifications;
        this.currentUser = currentUser;
        this.dateFormatter = dateFormatter;
        this.texts = texts;
        this.clock = clock;
    }

    @Override
    public Permission permission(ClusterService service) {
        return access.permission(service.initiative());
    }

    @Override
    public ServiceOverride execute(ClusterService service, ServiceOverrideRequest input, InputCheck check) {
        UUID firm = Ids.find(check.text("firm", input.firm(), ServiceOverrideRequest.LONGEST_ID))
                .orElse(ServiceOverrideRequest.NOBODY);
        String grounds = check.grounds(input.grounds());
        check.validate();
        if (!deliveries.lockFirm(firm)) {
            throw new NotFound("problem.actor-not-found");
        }
        if (!service.offered()) {
            throw new StateConflict("problem.service-retired", service.name());
        }
        ServiceDelivery earlier = Optional.of(service)
                .filter(ClusterService::free)
                .flatMap(it -> freeServiceLimit.blockingDelivery(firm, it.line(), dateFormatter.today()))
                .orElseThrow(() -> StateConflict.harmless("problem.nothing-in-the-way"));
        if (overrides.usable(service.id(), firm).isPresent()) {
            throw StateConflict.harmless("problem.override-granted");
        }
        UUID body = initiatives.get(service.initiative()).body();
        if (body == null) {
            throw new StateConflict("problem.no-deciding-body");
        }
        UUID item = putToVote.execute(question(body, service, earlier, grounds));
        UUID id = UUID.randomUUID();
        try {
            overrides.add(id, service.id(), earlier, item, grounds, currentUser.person(), clock.instant());
        } catch (DuplicateKeyException pending) {
            throw StateConflict.harmless("problem.override-pending");
        }
        auditLog.overrideRequested(service, earlier, item.toString(), grounds);
        return overrides.find(id).orElseThrow();
    }

    @Override
    public String location(ServiceOverride override) {
        return "/api/service-overrides/" + override.id();
    }

    /** Builds the council's matter. The firm is the beneficiary, so its seat is proposed for recusal. */
    private Question question(UUID body, ClusterService service, ServiceDelivery earlier, String grounds) {
        return new Question(
                body,
                MatterType.SERVICE_OVERRIDE,
                null,
                null,
                1,
                text("delivery.override.title", service.name(), earlier.firm()),
                text(
                        "delivery.override.text",
                        service.initiativeName(),
                        service.name(),
                        earlier.firm(),
                        earlier.serviceName(),
                        dateFormatter.day(earlier.day()),
                        earlier.initiativeName(),
                        freeServiceLimit.months(),
                        grounds),
                List.of(),
                List.of(earlier.firm()),
                currentUser.person());
    }

    @Override
    public MatterType type() {
        return MatterType.SERVICE_OVERRIDE;
    }

    /** The body's latest decision counts. */
    @Override
    public void decided(RoundClosed event) {
        overrides.ofItem(event.item().subject()).ifPresent(it -> decided(it, event));
    }

    /** An exception that a delivery has already used stays granted. */
    private void decided(ServiceOverride seen, RoundClosed event) {
        // The matter belongs to no initiative, so the vote has not locked this one.
        initiatives.locked(seen.initiative());
        deliveries.lockFirm(seen.organisation());
        overrides.find(seen.id()).filter(it -> it.delivery() == null).ifPresent(it -> decide(it, event));
    }

    private void decide(ServiceOverride override, RoundClosed event) {
        ServiceOverride.Status status =
                event.outcome().approves() ? ServiceOverride.Status.GRANTED : ServiceOverride.Status.REFUSED;
        overrides.decide(override.id(), status, event.round(), event.at());
        auditLog.decided(override, status);
        inAppNotifications.put(
                TEAM.stream()
                        .map(it -> InAppNotifications.key(it, override.initiative()))
                        .toList(),
                "actor.service-override-" + status.name().toLowerCase(Locale.ROOT),
                Map.of("service", override.serviceName(), "firm", override.firm()),
                override.initiative());
    }

    private String text(String key, Object... args) {
        return texts.getMessage(key, args, LocaleContextHolder.getLocale());
    }
}
