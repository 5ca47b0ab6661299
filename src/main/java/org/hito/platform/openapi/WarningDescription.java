package org.hito.platform.openapi;

import io.swagger.v3.oas.models.Components;
import io.swagger.v3.oas.models.OpenAPI;
import io.swagger.v3.oas.models.PathItem;
import io.swagger.v3.oas.models.media.ArraySchema;
import io.swagger.v3.oas.models.media.JsonSchema;
import io.swagger.v3.oas.models.media.MediaType;
import io.swagger.v3.oas.models.media.ObjectSchema;
import io.swagger.v3.oas.models.media.Schema;
import io.swagger.v3.oas.models.media.StringSchema;
import io.swagger.v3.oas.models.parameters.Parameter;
import io.swagger.v3.oas.models.parameters.QueryParameter;
import io.swagger.v3.oas.models.responses.ApiResponse;
import java.util.List;
import java.util.Set;
import org.hito.platform.problem.ApiWarning;
import org.hito.platform.problem.ConfirmationRequired;
import org.springdoc.core.customizers.GlobalOpenApiCustomizer;
import org.springframework.stereotype.Component;

/** Adds the warnings, and the parameter that confirms them, to each operation that changes data. */
@Component
class WarningDescription implements GlobalOpenApiCustomizer {

    private static final String WARNING = "ApiWarning";
    private static final Set<String> ASKING_WITHOUT_BODY = Set.of("/api/todos/{id}/complete");

    @Override
    public void customise(OpenAPI document) {
        Components components = document.getComponents();
        components.addSchemas(
                WARNING,
                new ObjectSchema()
                        .addProperty("code", new StringSchema().description("""
                                Such as ABOVE_PLEDGE. The codes on money and plans are:

                                - ABOVE_PLEDGE: a receipt exceeds what remains of the pledge
                                - ABOVE_APPLICATION: an award exceeds what was applied for
                                - ABOVE_BALANCE: a direct expense exceeds the balance, which displaces shared expenses
                                - ABOVE_PROJECT_CASH: a shared expense exceeds the cash of its project
                                - ACTION_OF_OTHER_YEAR: an expense names an action of another year's plan
                                - ACTION_OUTSIDE_YEAR: an action has no day in its plan's year
                                - APPLICATION_AWARDED, APPLICATION_REFUSED: a row would undo that decision, and changes nothing
                                - BEFORE_RECEIPTS: a direct expense exceeds what was available on its day
                                - BELOW_RECEIPTS: a row lowers a pledge below its receipts
                                - DUE_BEFORE_PLEDGE: a due date is before the date of its pledge
                                - DUPLICATE_INVOICE: another expense of the initiative has the same payee and invoice number
                                - PAYMENT_ALREADY_RECORDED: a refund or transfer equals an entry that is already in the ledger
                                - PESO_VALUE_TOO_LOW: a value in pesos is no more than the amount in the other currency
                                - PESO_VALUE_UNCHANGED: a correction changes a foreign amount, but not its value in pesos
                                - PLAN_COST: one action costs more than the whole previous plan
                                - IMPORTED_PLEDGE_REMOVED: a step does not list a pledge that came with its imported initiative
                                - PLEDGE_KEPT: a form no longer lists a pledge that stays, because it has receipts or was awarded
                                - PLEDGE_NOT_REPLACED: a carried row has another contributor or currency than its pledge, so both count
                                - PLEDGE_PARTLY_RECEIVED: a row is marked as received, but the pledge that it replaces has smaller receipts
                                - SEVERAL_PLEDGES: the rows of phase III can replace the pledges of phase I in more than one way
                                - TRANSFER_AFTER_EXPIRY: a transfer goes to a contribution whose period of use has ended
                                - UNUSUAL_AMOUNT: an amount is at least ten times the median of three or more comparable ones"""))
                        .addProperty("text", new StringSchema())
                        .required(List.of("code", "text")));
        document.getPaths()
                .forEach((path, item) -> item.readOperationsMap().forEach((method, operation) -> {
                    if (method != PathItem.HttpMethod.GET) {
                        if (operation.getRequestBody() != null || ASKING_WITHOUT_BODY.contains(path)) {
                            operation.addParametersItem(confirm());
                        }
                        operation.getResponses().forEach((status, response) -> {
                            if (status.startsWith("2")) {
                                describe(response, components);
                            }
                        });
                    }
                }));
    }

    private static Parameter confirm() {
        return new QueryParameter()
                .name(ConfirmationRequired.PARAMETER)
                .required(false)
                .description("The `codes` of a 409 `confirmation-required`, to save the request anyway")
                .schema(new ArraySchema().items(new StringSchema()));
    }

    private static void describe(ApiResponse response, Components components) {
        MediaType json =
                response.getContent() == null ? null : response.getContent().get("application/json");
        if (json == null || json.getSchema() == null || json.getSchema().get$ref() == null) {
            return;
        }
        String name = SchemaClasses.referencedName(json.getSchema());
        Schema<?> body = components.getSchemas().get(name);
        if (body != null
                && body.getProperties() != null
                && !body.getProperties().containsKey(ApiWarning.FIELD)) {
            body.addProperty(
                    ApiWarning.FIELD,
                    new ArraySchema()
                            .items(new JsonSchema().$ref(WARNING))
                            .description("Present if a value is implausible"));
        }
    }
}
