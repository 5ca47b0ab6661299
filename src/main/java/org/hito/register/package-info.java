/**
 * Stores, shows, corrects and annuls plain records. A module declares each kind with a {@code Register} bean.
 *
 * <p>Where a record needs more, follow these examples:
 *
 * <ul>
 *   <li>A rule across fields: {@code checkedBy}, as in {@code ReferralRecords}.
 *   <li>A lock, a computed column, or parts that are annulled with the record: the hooks of {@code RowCorrections}, as in {@code
 *       LetterRecords}.
 *   <li>A record that is added to another record, or columns that no field fills: a command that extends {@code AddRecord}, like
 *       {@code ReferNeed}.
 *   <li>A later step with its own form: a second event, and a command that extends {@code EditRecord}, like {@code UpdateReferral}.
 *   <li>A page of its own: omit {@code pages}, and read through {@code Register.store}, like {@code Markets}.
 *   <li>No initiative: {@code RecordType.communityWide}, like {@code GoalRecords}. Its routes are written by hand.
 *   <li>An event for other systems: the aspect {@code PublishedEvents}, its label and a line in the manual's list of events.
 *   <li>Pending work on the overview: {@code OverviewFollowUps}, like {@code OpenNeedsSummary}.
 *   <li>A due date in the calendar: {@code DeadlineSource}, like {@code TodoDeadlines}.
 *   <li>Comments by the team: {@code Commentable}, like {@code ProjectComments}.
 *   <li>Sample data in the demonstration: {@code DemoFeature}, like {@code DemoLetters}.
 *   <li>Rows that were stored without an audit entry: the aspect {@code Baseline}, which logs them once.
 * </ul>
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
            "identity",
            "initiative",
            "initiative :: page",
            "platform",
            "workflow :: correction",
            "workflow :: engine",
            "workflow :: task",
            "workflow :: teamwork"
        })
@ApiTag(ApiSubject.CORRECTIONS)
@NullMarked
package org.hito.register;

import org.hito.platform.openapi.ApiSubject;
import org.hito.platform.openapi.ApiTag;
import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
