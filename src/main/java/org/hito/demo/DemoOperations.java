package org.hito.demo;

import java.time.LocalDate;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import org.hito.demo.DatedActions.Action;
import org.hito.demo.DemoStory.OperationStep;
import org.hito.finance.contribution.Contribution;
import org.hito.finance.contribution.Contributions;
import org.hito.finance.contribution.RecordContribution;
import org.hito.finance.contribution.RecordReceipt;
import org.hito.finance.contribution.SpendContribution;
import org.hito.finance.ledger.ExpenseActions;
import org.hito.finance.receivable.Charge;
import org.hito.finance.receivable.ChargeReader;
import org.hito.finance.receivable.RecordPayment;
import org.hito.firms.deal.RecordDirectDeal;
import org.hito.firms.service.DeliverService;
import org.hito.firms.service.RegisterService;
import org.hito.firms.service.ServiceAlreadyGiven;
import org.hito.firms.service.Services;
import org.hito.identity.account.PeopleRegister;
import org.hito.organisation.register.Organisations;
import org.hito.platform.problem.RejectionLog;
import org.hito.platform.sql.PageLimit;
import org.hito.workflow.task.command.FormCommands;
import org.springframework.context.annotation.Profile;
import org.springframework.stereotype.Component;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.support.TransactionTemplate;
import tools.jackson.databind.node.ObjectNode;

/**
 * Creates two years of demo contributions, receipts, expenses, services, payments, answered needs and firm events, including
 * one rejected delivery.
 */
@Component
@Profile("demo")
class DemoOperations {

    private static final String REFUSED = "refused";

    /** An IP address reserved for documentation (RFC 5737). */
    private static final String ORIGIN = "192.0.2.10";

    private final DemoActionRunner runner;
    private final ChargeReader charges;
    private final Contributions contributions;
    private final Organisations organisations;
    private final DemoNeeds needs;
    private final PeopleRegister people;
    private final DemoFirmEvents firmEvents;
    private final DemoNetworks networks;
    private final DemoAnchorFirms anchors;
    private final DemoCommitments commitments;
    private final DemoInitiatives initiatives;
    private final RejectionLog rejectionLog;
    private final TransactionTemplate attempt;
    private final Services services;
    private final Map<String, String> registered = new HashMap<>();
    private final FormCommands commands;
    private final ExpenseActions actions;

    DemoOperations(
            DemoActionRunner runner,
            ChargeReader charges,
            Contributions contributions,
            Organisations organisations,
            DemoNeeds needs,
            PeopleRegister people,
            DemoFirmEvents firmEvents,
            DemoNetworks networks,
            DemoAnchorFirms anchors,
            DemoCommitments commitments,
            DemoInitiatives initiatives,
            RejectionLog rejectionLog,
            Services services,
            PlatformTransactionManager transactions,
            FormCommands commands,
            ExpenseActions actions) {
        this.runner = runner;
        this.charges = charges;
        this.contributions = contributions;
        this.organisations = organisations;
        this.needs = needs;
        this.people = people;
        this.firmEvents = firmEvents;
        this.networks = networks;
        this.anchors = anchors;
        this.commitments = commitments;
        this.initiatives = initiatives;
        this.rejectionLog = rejectionLog;
        this.services = services;
        this.attempt = new TransactionTemplate(transactions);
        this.attempt.setPropagationBehavior(TransactionDefinition.PROPAGATION_NESTED);
        this.commands = commands;
        this.actions = actions;
    }

    /** A rejection is logged even though the attempt is rolled back, so it needs its own transaction. */
    Storyline of(List<OperationStep> stock) {
        return new DatedActions(
                runner,
                stock.stream()
                        .map(it -> new Action(
                                it.by(),
                                it.day(),
                                it.what().equals(REFUSED),
                                () -> act(it, initiatives.named(it.initiative()))))
                        .toList());
    }

    private void act(OperationStep it, UUID initiative) {
        ObjectNode data = it.data();
        switch (it.what()) {
            case "contribution" ->
                commands.submit(
                        RecordContribution.class,
                        initiative,
                        data.put("initiative", initiative.toString()).put("project", "INITIATIVE"));
            case "receipt" -> commands.submit(RecordReceipt.class, contributionId(initiative, it), dated(it));
            case "spending" ->
                commands.submit(SpendContribution.class, contributionId(initiative, it), expense(initiative, it));
            case "service" ->
                commands.submit(RegisterService.class, initiative, data.put("initiative", initiative.toString()));
            case "delivery" -> commands.submit(DeliverService.class, initiative, delivery(initiative, it));
            case "payment" -> recordPayment(initiative, it);
            case REFUSED -> attemptRejectedDelivery(initiative, it);
            case "answer" -> needs.answer(initiative, String.valueOf(it.of()), data, it.day());
            case "market" -> needs.step(initiative, data.put("firm", firm(String.valueOf(it.firm()))), it.day());
            case "deal" ->
                commands.submit(
                        RecordDirectDeal.class, initiative, dated(it).put("seller", firm(String.valueOf(it.firm()))));
            case "account" ->
                people.change(
                        runner.id(String.valueOf(it.of())),
                        new PeopleRegister.Change(null, null, null, null, it.firm()));
            case "outcome" -> needs.outcome(initiative, String.valueOf(it.of()), data);
            case "network", "network-event", "network-leave", "network-join" -> networks.act(initiative, it);
            case "anchor" -> anchors.name(initiative, data);
            case "commitment" -> commitments.recordOutcome(initiative, String.valueOf(it.of()), data);
            default -> firmEvents.act(it, initiative);
        }
    }

    /** Attempts a delivery that is rejected, and logs the rejection as for any user. */
    private void attemptRejectedDelivery(UUID initiative, OperationStep it) {
        try {
            attempt.executeWithoutResult(
                    status -> commands.submit(DeliverService.class, initiative, delivery(initiative, it)));
        } catch (ServiceAlreadyGiven rejection) {
            rejectionLog.logRejection(
                    rejection.type(), "POST", "/api/service-deliveries", rejection.detail(), List.of(), ORIGIN);
            return;
        }
        throw new IllegalStateException("Nothing refused the delivery of " + it.of());
    }

    private ObjectNode delivery(UUID initiative, OperationStep it) {
        return dated(it)
                .put("service", service(initiative, String.valueOf(it.of())))
                .put("firm", firm(String.valueOf(it.firm())));
    }

    private String service(UUID initiative, String name) {
        return services.page(new Services.Filter(initiative, null, null), null, PageLimit.MAX).items().stream()
                .filter(it -> it.name().equals(name))
                .findFirst()
                .orElseThrow(() -> new IllegalStateException("Nobody offers " + name))
                .id()
                .toString();
    }

    /** Returns the firm's first open charge for the service. */
    private UUID openCharge(UUID initiative, OperationStep it) {
        UUID firm = UUID.fromString(firm(String.valueOf(it.firm())));
        return charges
                .page(new ChargeReader.Filter(initiative, firm, ChargeReader.OPEN), null, PageLimit.MAX)
                .items()
                .stream()
                .filter(found -> found.serviceName().equals(it.of()))
                .map(Charge::id)
                .findFirst()
                .orElseThrow(() -> new IllegalStateException("Nobody owes " + it.of()));
    }

    /** Uploads the receipt and records the payment. */
    private void recordPayment(UUID initiative, OperationStep it) {
        UUID charge = openCharge(initiative, it);
        commands.submit(RecordPayment.class, charge, (ObjectNode) runner.withEvidence(
                dated(it),
                initiative,
                commands.form(RecordPayment.class, charge).reference()));
    }

    /** The plan that has the expense's action may not be approved yet, depending on the day on which the demonstration starts. */
    private ObjectNode expense(UUID initiative, OperationStep it) {
        ObjectNode data = dated(it).deepCopy();
        Optional.ofNullable(data.remove(ExpenseActions.FIELD))
                .flatMap(name -> actions.find(initiative, name.asString(), it.day()))
                .ifPresent(action -> data.put(ExpenseActions.FIELD, action.toString()));
        return data;
    }

    private static ObjectNode dated(OperationStep it) {
        LocalDate day = it.day();
        return it.data().put("day", day.toString());
    }

    private UUID contributionId(UUID initiative, OperationStep it) {
        return contributions.of(initiative).stream()
                .filter(found -> found.purpose().equals(it.of()))
                .map(Contribution::id)
                .findFirst()
                .orElseThrow(() -> new IllegalStateException("Nobody contributes " + it.of()));
    }

    private String firm(String name) {
        if (!registered.containsKey(name)) {
            organisations.firms().forEach(it -> registered.put(it.label(), it.value()));
        }
        return Objects.requireNonNull(registered.get(name), name);
    }
}
