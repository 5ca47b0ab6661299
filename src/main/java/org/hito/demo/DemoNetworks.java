package org.hito.demo;

import java.util.UUID;
import org.hito.demo.DemoStory.OperationStep;
import org.hito.firms.network.FirmNetwork;
import org.hito.firms.network.FirmNetworks;
import org.hito.firms.network.FoundNetwork;
import org.hito.firms.network.JoinNetwork;
import org.hito.firms.network.LeaveNetwork;
import org.hito.firms.network.RecordNetworkEvent;
import org.hito.form.FormOption;
import org.hito.workflow.task.command.FormCommands;
import org.hito.workflow.task.form.TaskForms;
import org.springframework.context.annotation.Profile;
import org.springframework.stereotype.Component;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Demo data: creates a network of cooperating firms, and records its meetings, joint purchases and changes of
 * membership.
 */
@Component
@Profile("demo")
class DemoNetworks {

    private static final String FIRM = "firm";
    private static final String FIRMS = "firms";
    private static final String DAY = "day";

    private final DemoActionRunner runner;
    private final FirmNetworks networks;
    private final FormCommands commands;

    DemoNetworks(DemoActionRunner runner, FirmNetworks networks, FormCommands commands) {
        this.runner = runner;
        this.networks = networks;
        this.commands = commands;
    }

    /** The story refers to firms and the network by name. */
    void act(UUID initiative, OperationStep it) {
        ObjectNode data = it.data();
        if (it.what().equals("network")) {
            data.put("foundedOn", it.day().toString());
            commands.submit(
                    FoundNetwork.class,
                    initiative,
                    resolveLabels(commands.form(FoundNetwork.class, initiative), data, FIRMS));
            return;
        }
        UUID network = networks.of(initiative).stream()
                .filter(one -> one.name().equals(it.of()))
                .map(FirmNetwork::id)
                .findFirst()
                .orElseThrow(() -> new IllegalStateException("No network is called " + it.of()));
        data.put(DAY, it.day().toString());
        switch (it.what()) {
            case "network-join" ->
                commands.submit(
                        JoinNetwork.class,
                        network,
                        resolveLabels(commands.form(JoinNetwork.class, network), data, FIRM));
            case "network-leave" ->
                commands.submit(
                        LeaveNetwork.class,
                        network,
                        resolveLabels(commands.form(LeaveNetwork.class, network), data, FIRM));
            default -> {
                ObjectNode storyAnswers = resolveLabels(commands.form(RecordNetworkEvent.class, network), data, FIRMS);
                commands.submit(RecordNetworkEvent.class, network, (ObjectNode) runner.withEvidence(
                        storyAnswers,
                        initiative,
                        commands.form(RecordNetworkEvent.class, network).reference()));
            }
        }
    }

    /** Replaces the labels in a field with the values of the matching options. */
    private static ObjectNode resolveLabels(TaskForms.PreparedForm preparedForm, ObjectNode data, String field) {
        if (data.get(field) instanceof ArrayNode labels) {
            ArrayNode values = data.arrayNode();
            labels.forEach(it -> values.add(value(preparedForm, field, it.asString())));
            data.set(field, values);
        } else {
            data.put(field, value(preparedForm, field, data.path(field).asString()));
        }
        return data;
    }

    private static String value(TaskForms.PreparedForm preparedForm, String field, String label) {
        return preparedForm.schema().field(field).stream()
                .flatMap(it -> it.options().stream())
                .filter(it -> it.label().equals(label))
                .map(FormOption::value)
                .findFirst()
                .orElseThrow(() -> new IllegalStateException("Nobody offers " + label));
    }
}
