package org.hito.creation.route;

import static org.hito.creation.route.Column.Type.FAR_DAY;
import static org.hito.creation.route.Column.Type.NEAR_DAY;
import static org.hito.creation.route.Column.Type.NUMBER;
import static org.hito.creation.route.Column.Type.ORGANISATION;
import static org.hito.creation.route.Column.Type.PAST_DAY;
import static org.hito.creation.route.Column.choice;
import static org.hito.creation.route.Column.text;
import static org.hito.initiative.Phase.IMPLEMENTATION;
import static org.hito.initiative.Phase.MOBILISATION;
import static org.hito.initiative.Phase.STRATEGY;
import static org.hito.initiative.Phase.STRUCTURING;

import java.util.List;

/** Chains of lists that carry rows from each other. A history works on one chain, and passes the other steps quickly. */
final class Storylines {

    private static final String[] INSTITUTION_KINDS = {"ACADEMIA", "PUBLIC_LOCAL", "SUPPORT_PRIVATE", "FINANCE"};

    private static final Column NAME = Column.of("name", ORGANISATION);
    private static final Column MUNICIPALITY = choice("municipality", "Medellín", "Envigado", "Rionegro", "Bello");
    private static final Column CHAIN_LINK =
            choice("chainLink", "FINAL_GOODS", "RAW_MATERIAL", "MACHINERY", "DISTRIBUTION");
    private static final Column CONSTITUTED = choice("constituted", "true", "").optional();
    private static final Column AMOUNT = Column.of("amount", NUMBER);
    private static final Column UNTIL = Column.of("until", FAR_DAY);
    private static final Column PRODUCT = text("product", "Producto");
    private static final Column ACTION = text("action", "Feria");
    private static final Column AXIS = choice(
            "axis",
            "INNOVATION",
            "LEADERSHIP_STRATEGY",
            "NETWORKS_COOPERATION",
            "BUSINESS_DEVELOPMENT",
            "INTERNATIONALISATION");
    private static final Column DELIVERABLE = text("deliverable", "Informe");
    private static final Column OWNER = text("owner", "Equipo");
    private static final Column START = Column.of("start", NEAR_DAY);
    private static final Column END = Column.of("end", FAR_DAY);

    static final StepList ACTORS = StepList.of(
            MOBILISATION,
            "identify-actors",
            "actors",
            NAME,
            choice("kind", "FIRM", "ACADEMIA", "PUBLIC_LOCAL", "SUPPORT_PRIVATE", "FINANCE"),
            MUNICIPALITY,
            CHAIN_LINK.onlyIf("kind", "FIRM"),
            CONSTITUTED.onlyIf("kind", "FIRM"));

    static final StepList COMMITMENTS = StepList.of(
                    MOBILISATION,
                    "record-commitments",
                    "commitments",
                    NAME.carriedAs("actor"),
                    choice("kindOfCommitment", "MONEY", "KNOW_HOW"),
                    text("description", "Aporte"),
                    AMOUNT.onlyIf("kindOfCommitment", "MONEY"),
                    text("signatory", "Gerente"),
                    UNTIL)
            .ticking(ACTORS);

    static final StepList CASH = StepList.of(
                    STRUCTURING,
                    "secure-resources",
                    "cash",
                    Column.of("contributor", ORGANISATION).from("actor"),
                    choice("source", "PRIVATE", "REGIONAL", "NATIONAL"),
                    AMOUNT.carried(),
                    choice("status", "SIGNED", "PROMISED"),
                    UNTIL.carried(),
                    text("purpose", "Destino").from("description"))
            .takingAll(COMMITMENTS)
            .only(Row::isPledge);

    private static final StepList INSTITUTIONS = StepList.of(
                    STRUCTURING,
                    "assess-institutions",
                    "institutions",
                    NAME.carried(),
                    choice("kind", INSTITUTION_KINDS).carried(),
                    choice("capacity", "HIGH", "LOW", "MEDIUM"))
            .ticking(ACTORS)
            .only(it -> !it.get("kind").equals("FIRM"));

    private static final StepList BENEFICIARIES = StepList.of(
                    IMPLEMENTATION,
                    "link-beneficiaries",
                    "beneficiaries",
                    NAME.carried(),
                    MUNICIPALITY.carried(),
                    CHAIN_LINK.carried(),
                    CONSTITUTED.carried().optional())
            .ticking(ACTORS)
            .only(it -> it.get("kind").equals("FIRM"));

    private static final StepList FIRST_PRODUCTS =
            StepList.of(MOBILISATION, "formulate-hypothesis", "products", PRODUCT);

    private static final StepList PRODUCTS = StepList.of(
                    STRATEGY,
                    "identify-markets",
                    "products",
                    PRODUCT.carried(),
                    choice("potential", "HIGH", "MEDIUM", "LOW").optional())
            .takingAll(FIRST_PRODUCTS);

    private static final StepList COMPONENTS = StepList.of(
                    STRATEGY,
                    "map-cluster",
                    "components",
                    PRODUCT.carriedAs("name"),
                    choice("role", "OUTPUT", "INPUT", "SUPPORT"),
                    choice("state", "AS_IS", "SHOULD_BE"),
                    choice("presence", "HIGH", "LOW"))
            .ticking(PRODUCTS);

    private static final StepList ACTIONS =
            StepList.of(STRUCTURING, "plan-actions", "actions", ACTION, AXIS, DELIVERABLE, OWNER, START, END);

    private Storylines() {}

    static List<List<StepList>> standard() {
        StepList priorities = priorities(ACTIONS);
        return List.of(
                List.of(ACTIONS, priorities, schedule(priorities)),
                List.of(ACTORS, COMMITMENTS, CASH),
                List.of(ACTORS, INSTITUTIONS, BENEFICIARIES),
                List.of(FIRST_PRODUCTS, PRODUCTS, COMPONENTS));
    }

    /** The chamber's own step stands between the actions and their priorities. */
    static List<List<StepList>> regional() {
        StepList projects = StepList.of(
                        IMPLEMENTATION,
                        "select-projects",
                        "projects",
                        ACTION.carriedAs("project"),
                        AXIS.carried(),
                        text("sponsor", "Padrino").optional())
                .takingAll(ACTIONS);
        StepList priorities = priorities(projects, ACTIONS);
        return List.of(List.of(ACTIONS, projects, priorities, schedule(priorities)));
    }

    private static StepList priorities(StepList... sources) {
        return StepList.of(
                        IMPLEMENTATION,
                        "prioritise-activities",
                        "priorities",
                        ACTION.carriedAs("activity").from("project", "action"),
                        AXIS.carried(),
                        choice("priority", "HIGH", "MEDIUM", "LOW").optional())
                .takingAll(sources);
    }

    private static StepList schedule(StepList priorities) {
        return StepList.of(
                        IMPLEMENTATION,
                        "schedule-activities",
                        "activities",
                        ACTION.carriedAs("activity").from("activity", "action"),
                        DELIVERABLE.carried(),
                        OWNER.carried(),
                        START.carried(),
                        END.carried(),
                        text("indicator", "Ventas"),
                        text("unit", "Cajas"),
                        choice("area", "SALES", "EXPORTS"),
                        Column.of("baseline", NUMBER),
                        Column.of("baselineDate", PAST_DAY),
                        text("baselineSource", "Encuesta"),
                        Column.of("target", NUMBER),
                        choice("resultLevel", "IMMEDIATE", "FINAL"))
                .takingAll(priorities, ACTIONS);
    }
}
