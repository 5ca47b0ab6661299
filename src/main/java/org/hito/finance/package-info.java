/**
 * Manages the money of initiatives: contributions, receipts and expenses, what firms owe for services, and the
 * statements for funders. Other modules get all amounts from this one. The project module decides how much of a
 * project's budget is released for spending.
 */
@ApplicationModule(
        allowedDependencies = {
            "annulment",
            "annulment :: batch",
            "audit",
            "audit :: record",
            "command",
            "document",
            "form",
            "form :: typed",
            "identity",
            "initiative",
            "initiative :: closure",
            "initiative :: event",
            "initiative :: list",
            "initiative :: lookup",
            "initiative :: page",
            "organisation :: correction",
            "organisation :: register",
            "platform",
            "spreadsheet :: mapping",
            "spreadsheet :: table",
            "spreadsheet :: upload",
            "spreadsheet :: value",
            "workflow :: correction",
            "workflow :: deadline",
            "workflow :: prefill",
            "workflow :: task",
            "workflow :: teamwork"
        })
@Tables(
        owned = {
            "contribution*",
            "finance_*",
            "project_spending",
            "resource_plan",
            "service_charge_change",
            "service_charge_due",
            "service_payment"
        },
        published = {
            "contribution_now",
            "finance_movement",
            "finance_payment",
            "finance_project_expense",
            "finance_project_spent",
            "finance_statement_file",
            "service_charge_change"
        })
@ApiTag(ApiSubject.FUNDING)
@NullMarked
package org.hito.finance;

import org.hito.platform.Tables;
import org.hito.platform.openapi.ApiSubject;
import org.hito.platform.openapi.ApiTag;
import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
