package dev.understudy.projects.basket;

import dev.understudy.cluster.Handlers;
import dev.understudy.crdt.CrdtNode;
import dev.understudy.crdt.OrSet;
import dev.understudy.projects.basket.BasketMessage.Add;
import dev.understudy.projects.basket.BasketMessage.Done;
import dev.understudy.projects.basket.BasketMessage.Items;
import dev.understudy.projects.basket.BasketMessage.Look;
import dev.understudy.projects.basket.BasketMessage.Remove;
import java.util.List;
import java.util.function.BiFunction;

/** The lesson's set as a basket. It keeps all promises but the budget for bandwidth. */
final class CourseBasket extends CrdtNode<OrSet> {
  CourseBasket() {
    super(OrSet.EMPTY);
  }

  @Override
  protected Handlers handlers() {
    return super.handlers()
        .on(
            Add.class,
            (shopper, add) -> change(add, (set, replica) -> set.add(replica, add.item())))
        .on(
            Remove.class,
            (shopper, remove) -> change(remove, (set, replica) -> set.remove(remove.item())))
        .on(Look.class, (shopper, look) -> onLook(look));
  }

  /** Queues up behind the updates, so that it overtakes no change. */
  private void onLook(Look look) {
    replyWhen(this.<Items>begin(
        answer -> answer.complete(new Items(look.request(), List.copyOf(state().elements())))));
  }

  private void change(BasketMessage request, BiFunction<OrSet, String, OrSet> change) {
    replyWhen(update(change).map(new Done(request.request())));
  }
}
