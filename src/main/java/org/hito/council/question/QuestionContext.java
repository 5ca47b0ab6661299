package org.hito.council.question;

import java.util.UUID;
import org.hito.council.item.Item;

/**
 * The data that the command to answer a council member's question works with: the question, and the matter under vote
 * that it is about.
 *
 * @param round the round on whose page the question is shown
 */
record QuestionContext(UUID round, Item item, MemberQuestion question) {}
