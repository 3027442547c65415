import type { RecordedEvent } from 'inorder';

export interface Prompt {
  history: RecordedEvent[];
  /** The steps that the agent may take next. */
  legal: string[];
  /** Why the previous proposal was refused, if it was. */
  refusal?: string;
}

export interface Step {
  kind: string;
  payload?: object;
}

/** THIS IS NOT A MODEL: its answers are scripted. Replace the body with a call that sends the prompt to yours. */
export async function model({ history, refusal }: Prompt): Promise<Step> {
  const payment = { kind: 'booking.payment_requested', payload: { euros: 240 } };
  const approval = { kind: 'booking.approval_requested', payload: { euros: 240 } };
  switch (history.at(-1)?.kind) {
    case undefined:
      return { kind: 'booking.room_requested', payload: { room: 'Garden' } };
    case 'booking.room_requested':
      return refusal ? approval : payment; // Its first proposal skips the approval.
    case 'booking.approval_expired':
      return approval;
    case 'booking.approved':
      return payment;
    default:
      return { kind: 'booking.receipt_requested' };
  }
}
