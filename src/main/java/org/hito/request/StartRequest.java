package org.hito.request;

import java.time.Clock;
import java.time.temporal.ChronoUnit;
import java.util.Objects;
import java.util.UUID;
import org.hito.command.CommandRoute;
import org.hito.command.InputCheck;
import org.hito.command.InputCommand;
import org.hito.command.None;
import org.hito.form.FieldError;
import org.hito.platform.CurrentUser;
import org.hito.platform.Ids;
import org.hito.platform.Permission;
import org.hito.platform.lock.InitiativeLocks;
import org.hito.workflow.engine.Models;
import org.hito.workflow.engine.StartableProcess;
import org.hito.workflow.task.command.FormCommands;
import org.hito.workflow.task.command.FormInput;
import org.hito.workflow.task.command.StartForms;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import tools.jackson.databind.node.ObjectNode;

/**
 * Starts a request for a member of an initiative's team. A request is a run of a process that the chamber of commerce
 * has modelled itself, such as the approval of a sponsorship.
 */
@CommandRoute(
        name = "start-request",
        summary = "Start one of the chamber's own processes in an initiative",
        page = StartRequest.PAGE,
        api = "POST /api/requests",
        status = HttpStatus.CREATED,
        customPage = true)
public class StartRequest implements InputCommand<None, StartRequest.NewRequest, Request> {

    public static final String PAGE = "/initiatives/{id}/requests/new/{type}";

    private static final int MAX_ID = 200;

    /**
     * What starts a request.
     *
     * @param type the id of the process
     * @param data the answers to its start form
     */
    public record NewRequest(
            @Nullable String type,
            @Nullable String initiative,
            @Nullable ObjectNode data) {}

    private final RequestTypes types;
    private final RequestTable table;
    private final StartForms startForms;
    private final FormCommands forms;
    private final Models models;
    private final CurrentUser currentUser;
    private final Clock clock;
    private final InitiativeLocks locks;

    StartRequest(
            RequestTypes types,
            RequestTable table,
            StartForms startForms,
            FormCommands forms,
            Models models,
            CurrentUser currentUser,
            Clock clock,
            InitiativeLocks locks) {
        this.types = types;
        this.table = table;
        this.startForms = startForms;
        this.forms = forms;
        this.models = models;
        this.currentUser = currentUser;
        this.clock = clock;
        this.locks = locks;
    }

    /** The type and the initiative are part of the input, so {@link RequestTypes#require} checks the permission. */
    @Override
    public Permission permission(None none) {
        return Permission.granted();
    }

    @Override
    public Request execute(None none, NewRequest input, InputCheck check) {
        String type = check.line("type", input.type(), MAX_ID);
        String sentInitiative = check.line("initiative", input.initiative(), MAX_ID);
        if (input.data() == null) {
            check.add(FieldError.of("data", "required"));
        }
        check.validate();
        UUID initiative = Ids.ofInitiative(sentInitiative);
        locks.lock(initiative);
        StartableProcess process = types.require(type, initiative);
        FormInput answers =
                forms.input(startForms.blank(process, initiative), Objects.requireNonNull(input.data()), initiative);
        answers.validate(ObjectNode.class);

        UUID id = UUID.randomUUID();
        String name = models.labelIn(process.definition(), type, RequestLifecycle.MODEL_LANGUAGE);
        table.add(new Request(
                id,
                initiative,
                table.nextReference(),
                type,
                process.definition(),
                name,
                RequestSubject.of(answers.form().schema(), answers.data()).orElse(name),
                currentUser.person(),
                clock.instant().truncatedTo(ChronoUnit.MICROS),
                RequestStatus.OPEN,
                null,
                null,
                null,
                null));
        startForms.start(process, id.toString(), initiative, answers);
        return table.find(id).orElseThrow();
    }

    @Override
    public String location(Request request) {
        return "/api" + request.path();
    }
}
