package org.hito.demo;

import java.nio.charset.StandardCharsets;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.hito.demo.DatedActions.Action;
import org.hito.initiative.InitiativeAccess;
import org.hito.organisation.enrolment.Participation;
import org.hito.organisation.register.ChangeOrganisation;
import org.hito.organisation.register.Organisation;
import org.hito.organisation.register.Organisations;
import org.hito.platform.colombia.TaxId;
import org.hito.results.base.DefineClusterCodes;
import org.hito.results.base.ExtractDetails;
import org.hito.results.base.LoadExtract;
import org.hito.spreadsheet.mapping.Answers;
import org.hito.workflow.task.command.FormCommands;
import org.springframework.context.annotation.Profile;
import org.springframework.core.io.ByteArrayResource;
import org.springframework.stereotype.Component;
import tools.jackson.databind.node.JsonNodeFactory;

/**
 * Demo data: imports two fictional extracts of the mercantile register. In the second, one participant's registration is
 * cancelled.
 */
@Component
@Profile("demo")
class DemoBusinessBase implements DemoFeature {

    private static final String INITIATIVE = "Energía Eléctrica";
    private static final String BY = "professional";
    private static final List<String> CODES = List.of("2711", "2712", "2731", "3511", "4711");
    private static final int FIRST_NIT = 901_800_000;

    private final DemoInitiatives initiatives;
    private final InitiativeAccess access;
    private final Participation participation;
    private final Organisations organisations;
    private final FormCommands commands;
    private final LoadExtract load;
    private final ChangeOrganisation change;

    DemoBusinessBase(
            DemoInitiatives initiatives,
            InitiativeAccess access,
            Participation participation,
            Organisations organisations,
            FormCommands commands,
            LoadExtract load,
            ChangeOrganisation change) {
        this.initiatives = initiatives;
        this.access = access;
        this.participation = participation;
        this.organisations = organisations;
        this.commands = commands;
        this.load = load;
        this.change = change;
    }

    @Override
    public List<Action> acts(LocalDate today) {
        return List.of(
                new Action(BY, today.minusDays(201), this::addTaxIds),
                new Action(BY, today.minusDays(200), this::defineCodes),
                new Action(BY, today.minusDays(199), () -> load(today.minusDays(205), IntStream.range(0, 48), "")),
                new Action(
                        BY,
                        today.minusDays(18),
                        () -> load(today.minusDays(22), IntStream.range(3, 55), "Iluminación Andina")));
    }

    private List<Organisation> participants() {
        return participation.firms(initiatives.named(INITIATIVE)).stream()
                .map(it -> organisations.known(it.organisation()))
                .toList();
    }

    private void addTaxIds() {
        int nit = FIRST_NIT;
        for (Organisation firm : participants()) {
            nit--;
            commands.submit(
                    ChangeOrganisation.class,
                    firm.id(),
                    change.formData(firm).put("taxId", new TaxId(String.valueOf(nit)).toString()));
        }
    }

    private void defineCodes() {
        commands.submit(
                DefineClusterCodes.class,
                initiatives.named(INITIATIVE),
                JsonNodeFactory.instance.objectNode().put("codes", "271, 2731, 3511"));
    }

    private void load(LocalDate day, IntStream otherFirms, String cancelled) {

        StringBuilder csv =
                new StringBuilder("nit,estado_matricula,cod_ciiu_act_econ_pri,camara_comercio,ultimo_ano_renovado\n");
        for (Organisation firm : participants()) {
            Optional.ofNullable(firm.taxId())
                    .ifPresent(it ->
                            csv.append(row(it.digits(), firm.name().equals(cancelled), CODES.get(0), day.getYear())));
        }
        otherFirms.forEach(it -> csv.append(row(
                String.valueOf(FIRST_NIT + it),
                false,
                CODES.get(it % CODES.size()),
                day.getYear() - (it % 9 == 0 ? 2 : 0))));
        load.execute(
                access.visible(initiatives.named(INITIATIVE)),
                new ByteArrayResource(csv.toString().getBytes(StandardCharsets.UTF_8)),
                new ExtractDetails(day, "Registro mercantil (datos inventados)", null),
                Answers.NONE);
    }

    private static String row(String nit, boolean cancelled, String code, int renewed) {
        return String.join(
                ",", nit, cancelled ? "CANCELADA" : "ACTIVA", code, "MEDELLIN PARA ANTIOQUIA", renewed + "\n");
    }
}
